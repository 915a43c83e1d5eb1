# Runs a sweep as a Kubernetes Indexed Job, with one shard per pod. Kubernetes sets
# JOB_COMPLETION_INDEX in each pod. JOB_COMPLETIONS must equal `completions`.
#
#   kubectl apply -f netsplit-sweep.job.yaml
#   kubectl wait --for=condition=complete --timeout=2h job/netsplit-sweep
#   netsplit merge sweep-*.jsonl --out sweep.jsonl      # in the volume
#
# `image` is built from packaging/Dockerfile; the claim must allow many writers.
apiVersion: batch/v1
kind: Job
metadata:
  name: netsplit-sweep
spec:
  completionMode: Indexed
  completions: 64
  parallelism: 16
  backoffLimit: 64
  template:
    spec:
      restartPolicy: OnFailure
      securityContext: {fsGroup: 65534}  # the group of the image's user
      containers:
        - name: sweep
          image: netsplit
          imagePullPolicy: IfNotPresent
          env:
            - name: JOB_COMPLETIONS
              value: "64"
          # Status 1 says that a property was violated: a result, so the pod must not be retried.
          # Kubernetes sends SIGTERM to the shell, which passes it on so that the sweep saves its work.
          command:
            - sh
            - -c
            - |
              netsplit sweep lock-fenced --seeds 1..100000000 --threads 2 --resume \
                --out "/results/sweep-$JOB_COMPLETION_INDEX.jsonl" &
              sweep=$!
              trap 'kill -TERM "$sweep"; wait "$sweep"; exit 143' TERM
              wait "$sweep" || [ $? = 1 ]
          resources:
            requests: {cpu: "2", memory: 256Mi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: netsplit-results}
