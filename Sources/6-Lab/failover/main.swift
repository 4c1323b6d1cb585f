import FaultLab
import Glibc

/// A run that creates a cluster enters its own namespaces, before any thread is started.
let owner = CleanupLedger.Owner.current
let words = CommandLine.arguments.dropFirst()
let runs = words.first == "run" && !words.contains { $0 == "--help" || $0 == "-h" }
let makesCluster = runs && !words.contains { $0.hasPrefix("--endpoint") }
if runs {
  CleanupLedger.cleanFirst()
  CleanupLedger.watch(over: owner)
}
let namespaces =
  makesCluster ? Namespaces.enter() : Namespaces.shared(reason: "the run does not create a cluster")
Namespaces.holdSignals()
await Failover.start(RunContext(namespaces: namespaces, owner: owner))
