kong:
  technology: kong
  repositories: [charts.konghq.com]
  read: 3.4.1
  servers:
  - members: replicaCount
  defaults:
    replicaCount: 1
  aliases: ['{name}-manager', '{name}-metrics', '{name}-proxy', '{name}-validation-webhook']
  source: repo:Kong/charts@e76b80031abf:charts/kong
