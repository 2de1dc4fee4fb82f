apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ticketing
  labels:
    app.kubernetes.io/name: ticketing
spec:
  serviceName: ticketing
  # Do not scale this. The nodes of a cluster are those in its lists of peers.
  replicas: 3
  # A new cluster waits for all its nodes, and a restarted one for a majority, so the first pod cannot become ready alone.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: ticketing
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ticketing
    spec:
      # The server gives itself 20 s to stop. A leader first hands leadership to another node.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      # The links would add variables such as TICKETING_PORT, which look like settings of the server.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      # Each pod gets its own machine. Without minDomains, a drain would move a pod to the machine of another, where it would stay.
      # With fewer than three machines, use ../kubernetes-small.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: ticketing
      containers:
        - name: ticketing
          image: ticketing
          args:
            - serve
            - --peers=0.3=$(cluster_peers)
            - --peers=0.4=ticketing-0.$(DOMAIN):5226,ticketing-1.$(DOMAIN):5226,ticketing-2.$(DOMAIN):5226
            - --listen=0.3=0.0.0.0:5225
            - --listen=0.4=0.0.0.0:5226
            - --observer=0.0.0.0:5325
            - --raft-listen=0.0.0.0:5425
            - --data-dir=/var/lib/ticketing/data
            - --history=/var/lib/ticketing/history
          # These are variables and not flags, so that commands in the pod, such as "ticketing members list", see them too.
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # A redirect contains the leader's name, which must resolve in the client's namespace too.
            - name: DOMAIN
              value: ticketing.$(NAMESPACE).svc
            - name: cluster_self
              value: $(POD).$(DOMAIN):5225
            - name: cluster_peers
              value: ticketing-0.$(DOMAIN):5225,ticketing-1.$(DOMAIN):5225,ticketing-2.$(DOMAIN):5225
            - name: TICKETING_IDENTITY_FINGERPRINT
              valueFrom:
                secretKeyRef:
                  name: ticketing
                  key: fingerprint
            - name: TICKETING_CLIENT_TOKENS_DIR
              value: /etc/ticketing/client-tokens
            - name: TICKETING_OBSERVER_TOKEN_FILE
              value: /etc/ticketing/secrets/observer-token
            # The monitor writes the journal with this token. It is a variable, because a missing file would stop the pod.
            - name: TICKETING_MONITOR_TOKEN
              valueFrom:
                secretKeyRef: { name: ticketing, key: monitor-token, optional: true }
            - name: TICKETING_METRICS
              value: 0.0.0.0:9464
            # This is enough for the default limit of one million keys.
            - name: JAVA_TOOL_OPTIONS
              value: -Xmx1g
          ports:
            - { name: client-03, containerPort: 5225 }
            - { name: client-04, containerPort: 5226 }
            - { name: observer, containerPort: 5325 }
            - { name: raft, containerPort: 5425 }
            - { name: metrics, containerPort: 9464 }
          # Only readiness depends on the other nodes. A restart does not help a node that is waiting for a majority.
          startupProbe:
            httpGet: { path: /health/live, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /health/live, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          # A ready node votes and has caught up with the leader, so a rolling update may then stop the next node.
          readinessProbe:
            httpGet: { path: /health/ready, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # There is no processor limit, because a throttled leader misses its heartbeats.
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: data, mountPath: /var/lib/ticketing }
            - { name: tmp, mountPath: /tmp }
            # Without subPath, Kubernetes updates the files when the Secret changes.
            - { name: client-tokens, mountPath: /etc/ticketing/client-tokens, readOnly: true }
            - { name: secrets, mountPath: /etc/ticketing/secrets, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: {}
        - name: client-tokens
          secret: { secretName: ticketing-client-tokens, defaultMode: 0440 }
        - name: secrets
          secret: { secretName: ticketing, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        # The history takes up to 1 GiB of this, and the journal lies beside it.
        resources:
          requests:
            storage: 4Gi
