# A webhook on the deletion of pods has no endpoint.
recording: delete-webhook-dead
nodes: []
cases:
  a rollout is unknown without the webhook's Service:
    {ask: [rollout-preflight, -A], without: [Service], verdict: unknown, exit: 3, notAssessed: [has an endpoint]}
