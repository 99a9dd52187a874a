# A search on one pod per index. Each pod runs a subset of the seeds and writes to a shared directory:
#
#   kubectl create -f kubernetes.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/search
#
# Change the image, the claim, the command, and the pod count in both places.
apiVersion: batch/v1
kind: Job
metadata:
  name: search
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: faultline
          image: registry.example.com/faultline
          workingDir: /work
          command: [sh, -c]
          args:
            - |
              out=shards/$((JOB_COMPLETION_INDEX + 1))
              where=--out
              [ ! -e "$out/runs.ndjson" ] || where=--resume
              faultline search three-regions --seeds 1..1000000 --shard "$((JOB_COMPLETION_INDEX + 1))/20" "$where" "$out"
              # A failing seed must not fail the pod, which would then be retried.
              case $? in [0-5] | 70) ;; *) exit 1 ;; esac
          resources:
            limits: { cpu: "2", memory: 4Gi }
          volumeMounts:
            - { name: work, mountPath: /work }
      volumes:
        - name: work
          persistentVolumeClaim: { claimName: campaigns }
