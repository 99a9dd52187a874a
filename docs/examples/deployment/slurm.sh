#!/bin/bash
# A search on one machine per array task. Each task runs a subset of the seeds and writes to a shared directory:
#
#   sbatch slurm.sh
#
# A task whose machine fails is requeued and resumes where it stopped.
#SBATCH --job-name=search
#SBATCH --array=1-20
#SBATCH --cpus-per-task=8
#SBATCH --mem=8G
#SBATCH --requeue

out=shards/$SLURM_ARRAY_TASK_ID
where=--out
[ ! -e "$out/runs.ndjson" ] || where=--resume
faultline search three-regions --seeds 1..1000000 --jobs "$SLURM_CPUS_PER_TASK" \
    --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" "$where" "$out"
# A failing seed must not fail the task.
case $? in [0-5] | 70) ;; *) exit 1 ;; esac
