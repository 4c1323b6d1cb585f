import Queries
import StateMachine
import Units

/// Finds the job versions that one retention step removes. An expired version stays while the store
/// has an execution of its job in the range of ids that could use it. The steps take turns through the
/// expired versions, so executions pay nothing to keep theirs.
enum VersionTrim {
  private static let maxPerStep = RetentionStep.maxScans

  static func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    var range = Keys.all(.expiredVersion)
    if !step.lastVersion.isEmpty { range.lower = step.lastVersion + [0] }
    return .read(
      [.scan(range, reversed: false, limit: maxPerStep, bytes: 1 << 20)],
      QueryRun { found in
        var step = step
        step.lastVersion = found[0].count == maxPerStep ? found[0][maxPerStep - 1].key : []
        let expired = found[0].map {
          ExpiredVersion(
            job: Keys.id($0.key) ?? .none, number: Keys.secondID($0.key)?.rawValue ?? 0)
        }
        return readUses(of: expired, step, then: next)
      })
  }

  private static func readUses(
    of expired: [ExpiredVersion], _ step: RetentionStep, then next: @escaping RetentionStep.Next
  ) -> QueryStep {
    let reads = expired.map {
      StoreRead.scan(VersionUse.keys($0.job, $0.number), reversed: false, limit: 2, bytes: 1_024)
    }
    return .read(reads[...], perRound: maxPerStep) { found in
      var (step, retired, reads) = (step, [ExpiredVersion](), [StoreRead]())
      for (version, records) in zip(expired, found) {
        guard let start = VersionUse.start.bound(in: records) else {
          // The version was replaced before versions were recorded.
          step.command.versions.append(version)
          continue
        }
        guard let end = VersionUse.end.bound(in: records) else { continue }
        let users = Keys.Range(
          lower: Keys.key(.creation, version.job.rawValue, start.rawValue),
          upper: Keys.key(.creation, version.job.rawValue, end.rawValue))
        retired.append(version)
        reads.append(.scan(users, reversed: false, limit: 1, bytes: 1))
      }
      return .read(reads[...], perRound: maxPerStep) { [step, retired] found in
        var step = step
        step.command.versions += zip(retired, found).filter(\.1.isEmpty).map(\.0)
        if !step.command.versions.isEmpty, !step.lastVersion.isEmpty { step.hasMore = true }
        return next(step)
      }
    }
  }
}
