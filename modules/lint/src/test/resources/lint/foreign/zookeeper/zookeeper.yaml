apiVersion: v1
kind: Service
metadata:
  name: zk-hs
  labels: {app: zk}
spec:
  ports:
    - {port: 2888, name: server}
    - {port: 3888, name: leader-election}
  clusterIP: None
  selector: {app: zk}
---
apiVersion: v1
kind: Service
metadata:
  name: zk-cs
spec:
  ports:
    - {port: 2181, name: client}
  selector: {app: zk}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk-pdb
spec:
  selector:
    matchLabels: {app: zk}
  maxUnavailable: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  selector:
    matchLabels: {app: zk}
  serviceName: zk-hs
  replicas: 3
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app: zk}
    spec:
      containers:
        - name: zookeeper
          image: zookeeper:3.8.4
          command: [bash, -c, "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"]
          env:
            - name: ZOO_SERVERS
              value: server.1=zk-0.zk-hs:2888:3888;2181 server.2=zk-1.zk-hs:2888:3888;2181 server.3=zk-2.zk-hs:2888:3888;2181
          ports:
            - containerPort: 2181
          volumeMounts:
            - {name: datadir, mountPath: /data}
  volumeClaimTemplates:
    - metadata: {name: datadir}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
