# set the clock of one member of etcd 30 s ahead
# must hold: the later write wins, or both are kept
apiVersion: chaos-mesh.org/v1alpha1
kind: TimeChaos
metadata:
  name: skew-etcd
  namespace: "@NAMESPACE@"
spec:
  mode: one
  duration: 120s
  selector:
    namespaces: ["@NAMESPACE@"]
    labelSelectors: "@LABELS@"
  timeOffset: 30s
