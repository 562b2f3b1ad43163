# A cluster of three members, for Kubernetes 1.28 or later. README.md says what to create first.
apiVersion: v1
kind: ConfigMap
metadata:
  name: suanpan
data:
  suanpan.conf: |
    keys.file = "/etc/suanpan/keys"
    tls { certificate = "/etc/suanpan/node.pem", private-key = "/etc/suanpan/node.key" }
    http { host = "0.0.0.0", names = ["suanpan", "suanpan.ledger.svc"] }
    tcp.host = "0.0.0.0"
    cluster {
      member-id = ${MEMBER_ID}
      members = [
        "suanpan-0.members.ledger.svc.cluster.local"
        "suanpan-1.members.ledger.svc.cluster.local"
        "suanpan-2.members.ledger.svc.cluster.local"
      ]
      http-addresses = [
        "https://suanpan-0.members.ledger.svc.cluster.local:8711"
        "https://suanpan-1.members.ledger.svc.cluster.local:8711"
        "https://suanpan-2.members.ledger.svc.cluster.local:8711"
      ]
      secret = "/etc/suanpan/cluster.pem"
      durability = "cluster+disk"
      # Fits into the tunnels of pod networks, with the bytes that encryption adds.
      mtu-bytes = 1280
    }
---
# Stable names of the members. They must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: suanpan}
---
# Address for clients.
apiVersion: v1
kind: Service
metadata:
  name: suanpan
spec:
  selector: {app: suanpan}
  ports:
    - {name: https, port: 8711}
    - {name: tcp, port: 8721}
---
# The secret protects the UDP ports. This also keeps floods of packets away from them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: suanpan
spec:
  podSelector:
    matchLabels: {app: suanpan}
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: suanpan}
    - ports:
        - {protocol: TCP, port: 8711}
        - {protocol: TCP, port: 8721}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: suanpan
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: suanpan}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: suanpan
spec:
  serviceName: members
  replicas: 3
  # One member alone never becomes ready, so all start together. Updates still replace one after the other.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  minReadySeconds: 15
  selector:
    matchLabels: {app: suanpan}
  template:
    metadata:
      labels: {app: suanpan}
    spec:
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: suanpan}
      containers:
        - name: suanpan
          image: registry.example/suanpan:0.8.0
          args: [serve, --config, /etc/suanpan/suanpan.conf]
          # Kubernetes restarts after every exit code. 2 and 70 need a person, who finds the cause in "kubectl describe pod".
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: MEMBER_ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: SUANPAN_KEY
              valueFrom:
                secretKeyRef: {name: suanpan, key: members.key}
            - name: SUANPAN_CERTIFICATE
              value: /etc/suanpan/node.pem
            # Without a CPU limit, the node would plan its threads for all cores of the host.
            - name: SUANPAN_CORES
              valueFrom:
                resourceFieldRef: {resource: requests.cpu}
            # A new pod has a new IP address. Java would remember the old one for 30 s.
            - name: SUANPAN_JAVA_OPTS
              value: -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1
          # The heap takes up to 60 % of the memory; /dev/shm counts too. No CPU limit: a throttled leader causes elections.
          resources:
            requests: {cpu: "2", memory: 8Gi}
            limits: {memory: 8Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          startupProbe:
            httpGet: {path: /health/live, port: 8711, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /health/live, port: 8711, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 12
          # No member is ready during an election. Five failures last longer, so clients keep their endpoints.
          readinessProbe:
            httpGet: {path: /health/ready, port: 8711, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 5
          volumeMounts:
            - {name: data, mountPath: /var/lib/suanpan}
            - {name: settings, mountPath: /etc/suanpan, readOnly: true}
            - {name: shm, mountPath: /dev/shm}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          projected:
            sources:
              - configMap: {name: suanpan}
              - secret: {name: suanpan}
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 2Gi}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 100Gi}
