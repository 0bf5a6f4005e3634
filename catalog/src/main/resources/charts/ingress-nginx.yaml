ingress-nginx:
  technology: ingress-nginx
  repositories: [kubernetes.github.io/ingress-nginx, registry.k8s.io/ingress-nginx/charts]
  read: 4.15.1
  servers:
  - members: controller.replicaCount
  defaults:
    controller.replicaCount: 1
  aliases: ['{name}-controller', '{name}-controller-admission']
  source: repo:kubernetes/ingress-nginx@dbb11b92ddb7:charts/ingress-nginx
