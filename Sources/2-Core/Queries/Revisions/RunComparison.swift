import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  func executionChanges(_ request: GetExecutionChangesRequest, _ visibility: Visibility)
    throws(Failure) -> QueryStep
  {
    let id = try queriedID(request.execution, "execution", "execution")
    let comparison = RunComparison(visibility: visibility, openMembers: flows[id]?.members)
    guard let slot = executions.slot(of: id) else {
      return RunFacts.read(id) { $0.map(comparison.begin) ?? .failure(.gone("execution", id)) }
    }
    let live = executions[slot]
    let context = runContext(
      of: effectiveVersion(of: slot), startedAt: live.phase == .running ? live.granted : time,
      hasSucceeded: false)
    return comparison.begin(
      RunFacts(
        id: id, job: jobs[job: live.job].id, jobName: jobs[job: live.job].name,
        version: context.version, options: live.options, context: context,
        host: live.phase == .running ? host(of: slot) : ""))
  }
}

/// Finds what changed between the last success of a job and a later execution. In a flow, the jobs of
/// the parts are compared too. `Services` hides the passwords in the result.
struct RunComparison: Sendable {
  private typealias Change = ExecutionChanges.Change
  private typealias Next = @Sendable (RunComparison) -> QueryStep

  private static let maxChanges = 50
  /// The number of versions that are searched for the author of a change.
  private static let maxVersions = 50
  /// The number of completed executions that are searched for a whole run.
  private static let maxCandidates = 200
  /// The number of other jobs in a flow that are compared.
  private static let maxJobs = FlowCheck.maxSteps

  private let visibility: Visibility
  /// The members of the execution's flow, if they have not been archived yet.
  private let openMembers: [FlowMember]?
  private var result = ExecutionChanges()
  private var comparedJobs: Set<String> = []

  init(visibility: Visibility, openMembers: [FlowMember]?) {
    (self.visibility, self.openMembers) = (visibility, openMembers)
  }

  func begin(_ run: RunFacts) -> QueryStep {
    RunComparison.findLastSuccess(before: run) { id in
      guard id != .none else { return answer() }
      return RunFacts.read(id) { success in
        var comparison = self
        comparison.result.lastSuccess = id.text
        guard let success else {
          comparison.result.incomplete = true
          return comparison.answer()
        }
        comparison.result.lastSuccessTime = success.ended
        comparison.result.lastSuccessHost = success.host
        return comparison.compare(success, run) {
          $0.compareParameters(success, run) { $0.compareParts(of: run, with: success) }
        }
      }
    }
  }

  private func answer() -> QueryStep {
    var result = result
    if result.changes.count > RunComparison.maxChanges {
      result.changes.removeLast(result.changes.count - RunComparison.maxChanges)
      result.incomplete = true
    }
    return .answer(result.encoded())
  }

  // MARK: Finding the executions

  private static func findLastSuccess(
    before run: RunFacts, then next: @escaping @Sendable (RecordID) -> QueryStep
  ) -> QueryStep {
    if let known = run.context?.lastSuccess, known != .none { return next(known) }
    let series = Ledger.SeriesID(job: run.job, group: .completed)
    let earlier = Keys.Range(
      lower: LedgerEntry.key(series, ended: .epoch, .none),
      upper: LedgerEntry.key(series, ended: run.ended ?? .distantFuture, run.id))
    return .read(
      [.scan(earlier, reversed: true, limit: maxCandidates, bytes: 1 << 20)],
      QueryRun { found in
        let ids = found[0].compactMap { LedgerEntry($0)?.id }
        let reads = ids.map { StoreRead.get(Keys.key(.creation, run.job.rawValue, $0.rawValue)) }
        return .read(reads[...], perRound: maxCandidates) { found in
          // The hosts and command steps of a run are executions of the same job.
          let whole = zip(ids, found).first { id, records in
            records.first.flatMap { NewExecutionRecord(job: run.job, id: id, $0.value) }?.options
              .isOwnPart == false
          }
          return next(whole?.0 ?? .none)
        }
      })
  }

  /// Compares the failed part, and then one part of each other job that both runs used.
  private func compareParts(of run: RunFacts, with success: RunFacts) -> QueryStep {
    .read(
      [success, run].map { .get(Keys.key(.flowArchive, $0.id)) },
      QueryRun { found in
        let members = zip(found, [success.id, run.id]).map { records, id in
          visibility.renamed.current(
            records.first.flatMap { FlowArchive.decode($0.value) } ?? [], in: id)
        }
        let (old, new) = (members[0].endedByJob, (openMembers ?? members[1]).endedByJob)
        return compareFailedPart(of: run, among: members[0]) { comparison in
          let pairs = new.sorted { $0.value < $1.value }.compactMap { job, id in
            comparison.comparedJobs.contains(job) ? nil : old[job].map { ($0, id) }
          }
          return (pairs.count > Self.maxJobs ? comparison.incomplete : comparison)
            .compare(parts: pairs.prefix(Self.maxJobs))
        }
      })
  }

  private func compare(parts: ArraySlice<(RecordID, RecordID)>) -> QueryStep {
    guard let (old, new) = parts.first else { return answer() }
    let next: Next = { $0.compare(parts: parts.dropFirst()) }
    return RunFacts.read(old) { before in
      RunFacts.read(new) { after in
        guard var before, let after, before.job == after.job, visibility.shows(job: after.job)
        else { return next(incomplete) }
        // Parts spread over the hosts, so only the host of the failed part is of interest.
        before.host = ""
        return compare(before, after, then: next)
      }
    }
  }

  /// Compares the failed part with the same part among the members of the last success. If that run had
  /// no such part, the last success of the part's own job takes its place.
  private func compareFailedPart(
    of run: RunFacts, among members: [FlowMember], then next: @escaping Next
  ) -> QueryStep {
    guard let failed = run.failedPart, let id = RecordID(text: failed.execution) else {
      return next(self)
    }
    return RunFacts.read(id) { part in
      guard let part, visibility.shows(job: part.job) else { return next(incomplete) }
      let fallback = part.job == run.job ? nil : part.context?.lastSuccess
      let name = visibility.renamed.latest[part.job]?.new ?? part.jobName
      guard let other = members.execution(at: failed.path[...], ofJob: name) ?? fallback,
        other != .none
      else { return next(self) }
      return RunFacts.read(other) { before in
        guard let before, before.job == part.job else { return next(incomplete) }
        guard part.job == run.job else { return compare(before, part, then: next) }
        // The definition and the secrets are those of the run, which have been compared.
        var comparison = self
        comparison.addHost(before, part)
        return next(comparison)
      }
    }
  }

  private var incomplete: RunComparison {
    var comparison = self
    comparison.result.incomplete = true
    return comparison
  }

  // MARK: Comparing two executions of one job

  private func compare(_ before: RunFacts, _ after: RunFacts, then next: @escaping Next)
    -> QueryStep
  {
    let (old, new) = (before.version, after.version)
    let reads: [StoreRead] = [
      .get(RevisionRecord.key(after.job, old)), .get(RevisionRecord.key(after.job, new)),
      RevisionRecord.scan(after.job, min(old, new) + 1..<new + 1, limit: RunComparison.maxVersions),
    ]
    return .read(old == new ? [] : reads[...], perRound: reads.count) { found in
      var comparison = self
      comparison.comparedJobs.insert(visibility.renamed.latest[after.job]?.new ?? after.jobName)
      if !found.isEmpty { comparison.addDefinition(of: after.jobName, found) }
      comparison.addSecrets(before, after)
      comparison.addHost(before, after)
      return next(comparison)
    }
  }

  /// A parameter that only one of the executions has appears as a change of the definition. The parts
  /// of a flow are skipped, because they get their values from their run.
  private func compareParameters(_ before: RunFacts, _ after: RunFacts, then next: @escaping Next)
    -> QueryStep
  {
    let runs = [before, after]
    guard runs.allSatisfy({ ($0.options.flow?.parent ?? RecordID.none) == RecordID.none }) else {
      return next(self)
    }
    return .read(
      runs.map { .get(RevisionRecord.key($0.job, $0.version)) },
      QueryRun { found in
        let schemas = found.compactMap { RevisionRecord($0.first)?.snapshot.effective.parameters }
        guard schemas.count == runs.count else { return next(self) }
        let keys =
          runs.map { Keys.key(.creation, $0.job.rawValue, $0.id.rawValue) }
          + runs.map { Keys.key(.payload, $0.id) }
        return .read(
          keys.map { .get($0) },
          QueryRun { found in
            let values = runs.enumerated().map { index, run -> [Label] in
              let creation = found[index].first?.value ?? []
              let inline = NewExecutionRecord(job: run.job, id: run.id, creation)?.payload
              let payload = inline ?? found[runs.count + index].first?.value ?? []
              return schemas[index].variables(for: schemas[index].values(in: payload) ?? [])
            }
            var comparison = self
            comparison.addParameters(values[0], values[1], of: after.jobName, schemas)
            return next(comparison)
          })
      })
  }

  private mutating func addParameters(
    _ before: [Label], _ after: [Label], of job: String, _ schemas: [JobParameters]
  ) {
    // A mark anywhere in a schema may apply to any parameter, for example through `allOf`.
    let isHidden = schemas.contains {
      let text = (try? JSON(parsing: $0.source))?.encoded ?? ""
      return text.contains(#""format":"password""#) || text.contains(#""writeOnly":true"#)
    }
    // The values of an event may be invalid, and a message cannot hold NUL.
    func shown(_ text: String) -> String { isHidden ? "" : text.withoutNUL }
    for new in after {
      guard let old = before.first(where: { $0.key == new.key }), old != new else { continue }
      result.changes.append(
        Change(
          kind: .parameter, job: job, subject: new.key, before: shown(old.value),
          after: shown(new.value)))
    }
  }

  private mutating func addDefinition(of job: String, _ found: QueryRun.Found) {
    guard let old = RevisionRecord(found[0].first)?.snapshot.effective,
      let new = RevisionRecord(found[1].first)?.snapshot.effective
    else {
      result.incomplete = true
      return
    }
    let edits = found[2].compactMap { RevisionRecord($0) }.map {
      (revision: $0, changes: $0.changes)
    }
    // These two fields do not affect what an execution does.
    for difference in new.changes(since: old)
    where !["enabled", "owner"].contains(difference.field) {
      let edit = edits.first {
        $0.changes.contains { $0.field == difference.field && $0.after == difference.after }
      }
      let isBundle = difference.field == "bundle"
      let module = new.module.isEmpty ? old.module : new.module
      result.changes.append(
        Change(
          kind: isBundle ? .bundle : .definition, job: job,
          subject: isBundle ? module : difference.field, before: difference.before,
          after: difference.after, author: edit?.revision.author ?? "", time: edit?.revision.time))
    }
  }

  /// A secret that only one of the executions uses appears as a change of the definition.
  private mutating func addSecrets(_ before: RunFacts, _ after: RunFacts) {
    func text(_ version: UInt64) -> String { version == 0 ? "" : "\(version)" }
    for new in after.context?.secrets ?? [] {
      if before.context == nil { result.incomplete = true }
      guard let old = before.context?.secrets.first(where: { $0.name == new.name }),
        old.id != new.id || old.version != new.version
      else { continue }
      result.changes.append(
        Change(
          kind: .secret, job: after.jobName, subject: new.name, before: text(old.version),
          after: text(new.version), time: Rendering.time(new.time)))
    }
  }

  private mutating func addHost(_ before: RunFacts, _ after: RunFacts) {
    guard !before.host.isEmpty, !after.host.isEmpty, before.host != after.host else { return }
    result.changes.append(
      Change(kind: .host, job: after.jobName, before: before.host, after: after.host))
  }
}

extension [FlowMember] {
  /// The first ended execution of each job, at any depth.
  fileprivate var endedByJob: [String: RecordID] {
    reduce(into: [:]) { found, member in
      if member.status == .ended, member.execution != .none, found[member.job] == nil {
        found[member.job] = member.execution
      }
      found.merge(member.inner.endedByJob) { first, _ in first }
    }
  }

  /// Returns the execution of the member at a `FailedPart.path`, if it completed and ran `job`.
  fileprivate func execution(at path: Substring, ofJob job: String) -> RecordID? {
    for member in self where path.hasPrefix(member.label) {
      let rest = path.dropFirst(member.label.count)
      if rest.isEmpty, member.hasCompleted, member.job == job { return member.execution }
      if rest.hasPrefix("/"), let inner = member.inner.execution(at: rest.dropFirst(), ofJob: job) {
        return inner
      }
    }
    return nil
  }
}
