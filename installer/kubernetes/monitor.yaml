# The monitor lets Prometheus alert on the diagnosis. Its pod has a label of its own, so that it never counts as a node.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ticketing-monitor
  labels:
    app.kubernetes.io/name: ticketing-monitor
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ticketing-monitor
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ticketing-monitor
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: monitor
          image: ticketing
          # Add --link=ticketing://NAME if your operators have saved the cluster under that name, and --tls-ca if the nodes use TLS.
          args:
            - monitor
            - --server=ticketing-0.$(DOMAIN):5225,ticketing-1.$(DOMAIN):5225,ticketing-2.$(DOMAIN):5225
            - --observer-token-file=/etc/ticketing/secrets/observer-token
            - --metrics=0.0.0.0:9474
            - --names=/etc/ticketing/names/names.yaml
            - --json
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: DOMAIN
              value: ticketing.$(NAMESPACE).svc
            # The monitor writes the journal with this token. It is a variable, because a missing file would stop the pod.
            - name: TICKETING_MONITOR_TOKEN
              valueFrom:
                secretKeyRef: { name: ticketing, key: monitor-token, optional: true }
            # The monitor keeps a copy of the keys. This is enough for the default limit of one million.
            - name: JAVA_TOOL_OPTIONS
              value: -Xmx1g
          ports:
            - { name: monitor, containerPort: 9474 }
          # There is no readiness probe, because Prometheus must also reach a monitor that cannot see the cluster.
          startupProbe:
            httpGet: { path: /health/live, port: monitor }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /health/live, port: monitor }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            requests: { cpu: 100m, memory: 512Mi }
            limits: { memory: 1536Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          # Without subPath, Kubernetes updates the files when the Secret or the ConfigMap changes.
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: secrets, mountPath: /etc/ticketing/secrets, readOnly: true }
            - { name: names, mountPath: /etc/ticketing/names, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: {}
        - name: secrets
          secret:
            secretName: ticketing
            defaultMode: 0440
            items: [{ key: observer-token, path: observer-token }]
        - name: names
          configMap: { name: ticketing-names }
---
# Gives the monitor the name ticketing-monitor.NAMESPACE.svc.
apiVersion: v1
kind: Service
metadata:
  name: ticketing-monitor
  labels:
    app.kubernetes.io/name: ticketing-monitor
spec:
  selector:
    app.kubernetes.io/name: ticketing-monitor
  ports:
    - { name: monitor, port: 9474 }
---
# The monitor's port shows keys and client addresses without a password, so only Prometheus may reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ticketing-monitor
  labels:
    app.kubernetes.io/name: ticketing-monitor
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: ticketing-monitor
  policyTypes: [Ingress]
  ingress:
    - from:
        # Replace "monitoring" with the namespace of your Prometheus.
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 9474
