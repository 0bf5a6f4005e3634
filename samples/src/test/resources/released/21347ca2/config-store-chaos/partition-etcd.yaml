# isolate the leader of etcd from its copies
# must hold: no write that was confirmed is missing afterwards
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: partition-etcd
  namespace: "@NAMESPACE@"
spec:
  mode: one
  duration: 60s
  selector:
    namespaces: ["@NAMESPACE@"]
    labelSelectors: "@LABELS@"
  action: partition
  direction: both
  target:
    mode: all
    selector:
      namespaces: ["@NAMESPACE@"]
      labelSelectors: "@LABELS@"
