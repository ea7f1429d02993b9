nodes: [n1, n2, n3]
run:
  dns/coredns:
    on: [n1, n2]
    container: {name: coredns, readinessProbe: &probe {httpGet: {port: 8080}}}
    service: {ports: [{name: dns, port: 53}]}
  metrics/exporter:
    {on: [n1, n2], container: {readinessProbe: *probe}, service: {ports: [{name: http-metrics, port: 80}]}}
  shop/web:
    {on: [n1, n2], container: {readinessProbe: *probe}, service: {ports: [{name: metrics, port: 90}, {name: http, port: 80}]}}
cases:
  CoreDNS keeps answering: {ask: [audit, -n, dns], verdict: safe, exit: 0, absent: [pre-stop-missing], hides: [preStop]}
  nobody misses one scrape: {ask: [audit, -n, metrics], verdict: safe, exit: 0, absent: [pre-stop-missing], hides: [preStop]}
  another port has clients: {ask: [audit, -n, shop], verdict: safe, exit: 0, findings: [pre-stop-missing: info], shows: [preStop]}
