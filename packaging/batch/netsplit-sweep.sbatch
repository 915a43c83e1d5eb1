#!/bin/bash
# Runs a sweep as a Slurm job array, with one shard per task.
#
#   SHARDS=64 sbatch --array=1-64 netsplit-sweep.sbatch
#   SHARDS=64 sbatch --array=7,9 netsplit-sweep.sbatch     # repeats shards 7 and 9
#   netsplit merge sweep-*.jsonl --out sweep.jsonl
#
# A killed or requeued task resumes from its result file. Submit from a folder that all nodes share.
#SBATCH --job-name=netsplit-sweep
#SBATCH --cpus-per-task=2
#SBATCH --time=01:00:00
#SBATCH --requeue
#SBATCH --output=sweep-%a.log

scenario=${SCENARIO:-lock-fenced}
seeds=${SEEDS:-1..100000000}
# Without SHARDS, the shard's index and the shard count come from Slurm's array variables.
shard=${SHARDS:+--shard $SLURM_ARRAY_TASK_ID/$SHARDS}

# shellcheck disable=SC2086  # $shard is two words, OPTIONS are several words, such as --set fencing=off
netsplit sweep "$scenario" --seeds "$seeds" $shard ${OPTIONS-} --threads "${SLURM_CPUS_PER_TASK:-1}" \
  --resume --out "sweep-$SLURM_ARRAY_TASK_ID.jsonl"
# Status 1 means that a property was violated. That is a result, so the task succeeds.
status=$?
[ "$status" = 1 ] || exit "$status"
