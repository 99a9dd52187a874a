apiVersion: faultline/v2
name: lwt
params: { bug: none }
entities:
  replica: { class: Lwt.java#Replica, replicas: 3 }
  coordinator: { class: Lwt.java#Coordinator, replicas: 2, callTimeout: 200ms, bug: $bug }
phases: { chaos: 6s, quiet: 3s }
swarm: { faults: 20, nodes: replica }
expect:
  always: [linearizable]
  recovered: { except: [{ symptom: failed-calls }] } # Calls that contend time out, even without faults.
