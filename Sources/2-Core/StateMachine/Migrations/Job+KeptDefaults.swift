import Definitions
import Messages

extension Job {
  /// Before machine version 13, steps without `needs` started together, so they now say that.
  mutating func keepParallelSteps() {
    guard !steps.statesNeeds, steps.count > 1 else { return }
    guard earlierSteps != steps.inListedOrder.earlierSteps else { return }
    let roots = steps.indices.filter { steps[$0].waitsForNothing }
    for index in roots.isEmpty ? [0] : roots { steps[index].needsNothing = true }
  }

  /// Before machine version 13, a command on one line, or in a job without an edition, continued after a
  /// failure. Stopping it halfway could leave a service down, and an import must keep cron's meaning.
  mutating func keepContinuingCommands(of old: Job) {
    guard stopOnError == nil else { return }
    let commands = steps.isEmpty ? [self] : steps.map { running(step: $0.name) }
    // Release 0.3.0 marked its imports only with a label.
    let isImported = !importRecord.isEmpty || labels.contains { $0.key == "import" }
    let continuing = commands.indices.filter { index in
      let command = commands[index]
      return command.runsInShell && command.stopOnError == nil
        && !(old.hasEdition && command.hasShellLines)
        && (command.hasSeveralStatements || isImported)
    }
    guard !continuing.isEmpty else { return }
    // A job file can have the job's key before the upgrade, but that must not weaken other steps.
    let weakensOthers = commands.enumerated().contains { index, command in
      !continuing.contains(index) && command.runsInShell
        && (command.hasSeveralStatements || command.hasPipeline)
    }
    guard weakensOthers else {
      stopOnError = false
      return
    }
    for index in continuing { steps[index].stopOnError = false }
  }
}
