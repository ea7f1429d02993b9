// The process of every pod. It exits at once on SIGTERM, and if its port is taken.
package main

import (
	"crypto/tls"
	"encoding/json"
	"flag"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	address := flag.String("http-endpoint", ":8080", "the address to listen on")
	delay := flag.Duration("start-delay", 0, "the time before it listens")
	flag.Parse()
	go func() {
		time.Sleep(*delay)
		log.Fatal(serve(*address))
	}()
	// Process 1 of a container ignores the signals that it does not handle.
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	<-stop
}

// serve uses TLS if the environment has a certificate.
func serve(address string) error {
	server := http.Server{Addr: address, Handler: http.HandlerFunc(handle)}
	pair, err := tls.X509KeyPair([]byte(os.Getenv("CERTIFICATE")), []byte(os.Getenv("KEY")))
	if err != nil {
		return server.ListenAndServe()
	}
	server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{pair}}
	return server.ListenAndServeTLS("", "")
}

// handle allows every admission review. Any other request takes 50 ms.
func handle(response http.ResponseWriter, request *http.Request) {
	var review struct{ Request struct{ UID string } }
	if json.NewDecoder(request.Body).Decode(&review) != nil {
		time.Sleep(50 * time.Millisecond)
		return
	}
	response.Header().Set("Content-Type", "application/json")
	json.NewEncoder(response).Encode(map[string]any{
		"apiVersion": "admission.k8s.io/v1",
		"kind":       "AdmissionReview",
		"response":   map[string]any{"uid": review.Request.UID, "allowed": true},
	})
}
