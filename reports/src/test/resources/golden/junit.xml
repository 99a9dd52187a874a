<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="three-regions" tests="48" failures="2" errors="1" skipped="0" time="60">
  <properties>
    <property name="seed" value="42"/>
    <property name="fingerprint" value="5f0c1e9a7b3d42868d1f06c5a94e7b20c3f8e1d6a5b79402e8c6d1f3b0a59e74"/>
    <property name="verdict" value="violated (liveness, threshold)"/>
    <property name="exitCode" value="3"/>
    <property name="replay" value="./faultline run three-regions --seed 42"/>
    <property name="version" value="0.1.0"/>
  </properties>
  <testcase classname="three-regions --seed 42" name="time-monotone" time="60"/>
  <testcase classname="three-regions --seed 42" name="epochs-monotone" time="60"/>
  <testcase classname="three-regions --seed 42" name="legal-status-transitions" time="60"/>
  <testcase classname="three-regions --seed 42" name="failed-leaves-by-recovery" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-recovery-at-a-time" time="60"/>
  <testcase classname="three-regions --seed 42" name="max-concurrent-recoveries" time="60"/>
  <testcase classname="three-regions --seed 42" name="reservations-accounted" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-lock-without-quorum" time="60"/>
  <testcase classname="three-regions --seed 42" name="quorum-judged-right" time="60"/>
  <testcase classname="three-regions --seed 42" name="phases-in-order" time="60"/>
  <testcase classname="three-regions --seed 42" name="complete-means-healthy" time="60"/>
  <testcase classname="three-regions --seed 42" name="attempts-bounded" time="60"/>
  <testcase classname="three-regions --seed 42" name="failed-attempts-followed-up" time="60"/>
  <testcase classname="three-regions --seed 42" name="queue-without-duplicates" time="60"/>
  <testcase classname="three-regions --seed 42" name="queue-conserved" time="60"/>
  <testcase classname="three-regions --seed 42" name="pauses-resumed" time="60"/>
  <testcase classname="three-regions --seed 42" name="recovery-within-pause" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-operation-while-paused" time="60"/>
  <testcase classname="three-regions --seed 42" name="entities-conserved" time="60"/>
  <testcase classname="three-regions --seed 42" name="barrier-waits-for-all" time="60"/>
  <testcase classname="three-regions --seed 42" name="requests-end-once" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-vote-a-term" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-owner-an-epoch" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-false-failure" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-premature-escalation" time="60"/>
  <testcase classname="three-regions --seed 42" name="quorum-in-truth" time="60"/>
  <testcase classname="three-regions --seed 42" name="redistribution-at-rest" time="60"/>
  <testcase classname="three-regions --seed 42" name="live-owners" time="60"/>
  <testcase classname="three-regions --seed 42" name="bounded-queue" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-split-brain" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-leader-a-term" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-commit-forgotten" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-view-a-number" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-bucket-lost" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-write-lost" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-stale-serving" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-stale-read" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-outcome-a-migration" time="60"/>
  <testcase classname="three-regions --seed 42" name="one-majority-rules" time="60"/>
  <testcase classname="three-regions --seed 42" name="no-operation-discarded" time="60"/>
  <testcase classname="three-regions --seed 42" name="all-healthy within 12s" time="60">
    <failure type="liveness" message="P3 is still FAILED at 60.000s, 15.000s after the last fault">P3 is still FAILED at 60.000s, 15.000s after the last fault

reproduce: ./faultline run three-regions --seed 42
</failure>
  </testcase>
  <testcase classname="three-regions --seed 42" name="no recovery-livelock" time="60"/>
  <testcase classname="three-regions --seed 42" name="suspicion.latency p99&lt;2600ms" time="60"/>
  <testcase classname="three-regions --seed 42" name="detection.latency p99&lt;7700ms" time="60"/>
  <testcase classname="three-regions --seed 42" name="recovery.latency max&lt;30s" time="60"/>
  <testcase classname="three-regions --seed 42" name="false.suspicions =0" time="60">
    <failure type="threshold" message="measured 1">measured 1

reproduce: ./faultline run three-regions --seed 42
</failure>
  </testcase>
  <testcase classname="three-regions --seed 42" name="faults took effect" time="60"/>
  <testcase classname="three-regions --seed 42" name="sometimes queued" time="60">
    <error type="coverage" message="no recovery was ever queued">no recovery was ever queued

reproduce: ./faultline run three-regions --seed 42
</error>
  </testcase>
</testsuite>
