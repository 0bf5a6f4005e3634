apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata: {name: orders-db}
spec: {type: ReplicaSet, members: 2}
