# What the people of this system decided. Reviewed like code; 'godmode distributed' asks for
# what is missing and keeps comments and order.
schema: 1
system:
  name: shop
functions:
  place an order:
    covers: [order-service]
    on-failure: keeps-working
    unreachable: refuse
    may-lose: false
    without:
      stops: [orders-db]
      late: [kafka, inventory-service]
      degraded: [stock-locks]
    needs-nothing-else: true
  keep stock:
    covers: [inventory-service]
    on-failure: may-stop
    unreachable: continue
    without:
      stops-in-part: [inventory-service]
      late: [kafka, orders-db]
      unaffected: [stock-locks]
    needs-nothing-else: true
data:
  events:
    stores: [kafka]
    reads: any
    partition: refuse
