# let one member of etcd hear the others and not be heard
# must hold: no write that was confirmed is missing afterwards
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: one-way-etcd
  namespace: "@NAMESPACE@"
spec:
  mode: one
  duration: 60s
  selector:
    namespaces: ["@NAMESPACE@"]
    labelSelectors: "@LABELS@"
  action: partition
  direction: to
  target:
    mode: all
    selector:
      namespaces: ["@NAMESPACE@"]
      labelSelectors: "@LABELS@"
