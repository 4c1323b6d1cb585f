import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  /// Applies a filter to ended executions that are given by id.
  func matchingExecutions(_ selection: Selection, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let parsed = try Filter(parsing: selection.filter, fields: ExecutionField.all)
    var filter = ExecutionFilter(parsed, visibility)
    filter.findModules(in: jobs.directory)
    let ids = selection.ids.compactMap { RecordID(text: $0) }
    let parts = filter.parts.union(.state)
    return .read(
      ids.map { .get(Keys.key(.finished, $0)) },
      QueryRun { [time, filter] found in
        let candidates = zip(ids, found).compactMap { id, records -> Candidate? in
          guard let ended = records.first.flatMap({ FinishedExecution($0.value) }) else {
            return nil
          }
          var candidate = Candidate(id, job: ended.job)
          candidate.set(ended)
          return candidate
        }
        let reads = candidates.map { $0.reads(for: parts) }
        @Sendable func answer(_ found: QueryRun.Found) -> QueryStep {
          var rest = found[...]
          var matches = Selection()
          for (var candidate, own) in zip(candidates, reads) {
            candidate.add(rest.prefix(own.count).joined(), for: parts, at: time)
            rest = rest.dropFirst(own.count)
            if filter.verdict(candidate) == true { matches.ids.append(candidate.id.text) }
          }
          return .answer(matches.encoded())
        }
        let all = Array(reads.joined())
        return all.isEmpty ? answer([]) : .read(all, QueryRun { answer($0) })
      })
  }
}
