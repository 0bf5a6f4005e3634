# kill etcd while clients write
# must hold: back within 60s, and nothing that was confirmed is lost beyond the RPO
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill-etcd
  namespace: "@NAMESPACE@"
spec:
  mode: one
  duration: 60s
  selector:
    namespaces: ["@NAMESPACE@"]
    labelSelectors: "@LABELS@"
  action: pod-kill
  gracePeriod: 0
