# A search on as many pods as there are indices. Each pod runs one shard, in a folder that all of them can write:
#
#   kubectl create -f kubernetes.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/search
#
# Change the image, the claim, the command, and both numbers of shards.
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
              # What the runs have found is no failure of the pod, which would be tried again.
              case $? in [0-5] | 70) ;; *) exit 1 ;; esac
          resources:
            limits: { cpu: "2", memory: 4Gi }
          volumeMounts:
            - { name: work, mountPath: /work }
      volumes:
        - name: work
          persistentVolumeClaim: { claimName: campaigns }
