#!/bin/bash
# A search on as many machines as the array has tasks. Each task runs one shard, in a folder that all of them can write:
#
#   sbatch slurm.sh
#
# A task whose machine fails is started again, and goes on where it was.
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
# What the runs have found is no failure of the machine.
case $? in [0-5] | 70) ;; *) exit 1 ;; esac
