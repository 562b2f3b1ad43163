# Patch for the StatefulSet of suanpan.yaml: a feed to Kafka beside each member. One delivers, and the others wait. See README.md.
spec:
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/default-container: suanpan}
    spec:
      containers:
        - name: feed
          image: registry.example/suanpan:0.8.0
          args: [--to, "kafka://kafka.example:9093/payments", --kafka-config, /etc/suanpan-feed/kafka.properties]
          # A pod is not ready while one of its containers is down, and then gets no payments. So the shell restarts the feed.
          command:
            - sh
            - -c
            - |
              trap 'kill $!; wait; exit 0' TERM
              while true; do
                suanpan feed --data /var/lib/suanpan/data "$@" &
                wait $!
                sleep 10 &
                wait $!
              done
            - feed
          # The feed is a second ledger. Its heap takes up to 60 % of the memory.
          resources:
            requests: {cpu: 500m, memory: 8Gi}
            limits: {memory: 8Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/suanpan}
            - {name: feed-settings, mountPath: /etc/suanpan-feed, readOnly: true}
            - {name: feed-tmp, mountPath: /tmp}
      volumes:
        - name: feed-settings
          secret: {secretName: suanpan-feed}
        - name: feed-tmp
          emptyDir: {}
