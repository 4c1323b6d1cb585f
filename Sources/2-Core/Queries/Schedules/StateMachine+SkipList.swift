import Definitions
import Messages
package import StateMachine
package import Units

extension StateMachine {
  func listSkips(
    _ request: ListSkipsRequest, _ visibility: Visibility
  ) throws(Failure) -> QueryStep {
    guard !request.schedule.isEmpty else { return .refused(.required("schedule")) }
    guard shows(schedule: request.schedule, to: visibility) else {
      return .refused(.notFound(.schedule, name: request.schedule))
    }
    let position: Int
    do throws(Refusal) { position = try scheduleIndex(request.schedule) } catch {
      return .refused(error)
    }
    let (id, name) = (schedules[position].id, scheduleKey(position))
    let reasons = SkipReason.allCases.map(\.name)
    let page = try Page(
      of: "skips", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [.init("reason", .oneOf(reasons))], path: id.text)
    guard let history = schedules[position].skips else {
      return .answer(ListSkipsResponse().encoded())
    }
    let backfills = backfillsThatMakeUp(for: id)
    return .read(
      [history.read(of: id)],
      QueryRun { (found) throws(Failure) in
        guard var ranges = history.ranges(found[0]) else {
          throw Failure(
            .dataLoss, .internalError,
            "cannot decode a record in the skip history of schedule '\(name)'")
        }
        for index in ranges.indices where ranges[index].range.madeUpBy == .none {
          let range = ranges[index].range
          ranges[index].range.madeUpBy = backfills.first(where: range.isMadeUp)?.id ?? .none
        }
        let selected = page.select(
          ranges, key: { $0.number },
          { $0.range.message(id: "\(id.text)-\($0.number)", schedule: name) },
          { item, _ in .text(item.range.reason.name) })
        return .answer(
          ListSkipsResponse(skips: selected.messages, nextPageToken: selected.token).encoded())
      })
  }

  /// Returns a schedule's backfills that have started all runs or are about to, even if some failed.
  package func backfillsThatMakeUp(for schedule: RecordID) -> [OperationRecord] {
    operations.all.filter {
      $0.spec.backfill.schedule == schedule && !$0.spec.backfill.isOwedOnly
        && ($0.state == .running || $0.state == .succeeded
          || $0.runs != nil && $0.reached >= $0.tally.count)
    }
  }
}

extension SkipHistory {
  /// The read is limited, because newer records in the store would duplicate `newest`.
  package func read(of schedule: RecordID) -> StoreRead {
    let keys = Keys.Range(
      lower: Keys.key(.skip, schedule.rawValue, 0),
      upper: Keys.key(.skip, schedule.rawValue, number))
    return .scan(keys, reversed: false, limit: Int(SkipHistory.maximum), bytes: Page.maxBytes)
  }

  /// Returns all ranges, oldest first, or nil if a record of `read` cannot be decoded.
  package func ranges(_ records: [StoreRecord]) -> [(number: UInt64, range: SkipRange)]? {
    var ranges: [(number: UInt64, range: SkipRange)] = []
    for stored in records {
      var record = RecordReader(stored.value)
      let (format, range) = (record.byte(), SkipRange(from: &record))
      guard format == 1, !record.isDamaged, let number = Keys.secondID(stored.key) else {
        return nil
      }
      ranges.append((number.rawValue, range))
    }
    return ranges + [(number, newest)]
  }
}

extension SkipRange {
  package func isMadeUp(by operation: OperationRecord) -> Bool {
    let backfill = operation.spec.backfill
    return backfill.start <= first && last < backfill.end && operation.skipped == 0
      && backfill.runsExcluded == (reason == .excluded)
  }

  fileprivate func message(id: String, schedule: String) -> Skip {
    Skip(
      id: id, schedule: schedule,
      range: TimeRange(startTime: first, endTime: last + .microseconds(1)), count: count,
      reason: reason.message, on: Rendering.text(on), madeUpBy: Rendering.text(madeUpBy),
      recordTime: recorded)
  }
}

extension SkipReason {
  fileprivate var message: Skip.Reason {
    switch self {
    case .overlap: .overlap
    case .bufferFull: .bufferFull
    case .missed: .missed
    case .requested: .asked
    case .alreadyRan: .alreadyRan
    case .disabled: .disabled
    case .frozen: .frozen
    case .paused: .paused
    case .excluded: .excluded
    case .queueFull: .queueFull
    }
  }
}
