import Definitions
import Messages
import StateMachine
import Units

/// Builds a page of audit events. Reads and filters batches until the page is full, no further
/// event can match, or the call has used up its read budget.
struct AuditList: Sendable {
  private let page: Page
  /// Events older than this cannot match the filter.
  private let oldest: Instant
  /// The cluster's masking rules, which `Services` takes out of each event.
  private let masking: AuditMasking
  private var response = ListAuditEventsResponse()
  private var scanned: UInt64 = 0
  private var work = 0
  private var bytes = 0

  private static let batch = 500
  private static let batchBytes = 4 << 20

  static func begin(_ request: ListAuditEventsRequest, _ masking: AuditMasking) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        "principal", "method", "subject", "peer", "display_name", "job", "execution",
        .init("code", .number),
        .init("time", .time),
      ], path: "audit")
    let bounds = page.filter.requiredTerms.filter {
      !$0.isNegated && ($0.op == .greater || $0.op == .greaterOrEqual)
    }
    return AuditList(
      page: page, oldest: bounds.compactMap(\.time).max() ?? .epoch, masking: masking
    )
    .read(after: page.after)
  }

  private func read(after key: UInt64) -> QueryStep {
    var range = Keys.all(.audit)
    if key > 0, page.isDescending { range.upper = Keys.key(.audit, key) }
    if key > 0, !page.isDescending { range.lower = Keys.key(.audit, key) + [0] }
    return .read(
      [
        .scan(
          range, reversed: page.isDescending, limit: AuditList.batch, bytes: AuditList.batchBytes)
      ],
      QueryRun { found in
        completing(found.first ?? [])
      })
  }

  /// Adds the definitions that the leader has not masked yet, which are stored apart from their events.
  /// Each such event is read again, because the leader may have masked it in the meantime.
  private func completing(_ records: [StoreRecord]) -> QueryStep {
    let open = records.indices.filter {
      AuditRecord(records[$0].value)?.details.map {
        $0.value.versions.count == 2 && $0.value.revision.isEmpty
      }
        == true
    }
    let size = records.reduce(0) { $0 + $1.value.count }
    // A definition may be large, so only a few are read for each batch.
    let (near, end) = (open.prefix(16), open.dropFirst(16).first ?? records.count)
    let hasMore =
      end < records.count || records.count == AuditList.batch || size > AuditList.batchBytes / 2
    @Sendable func finish(_ found: [[StoreRecord]]) -> QueryStep {
      var (list, records) = (self, records)
      for (position, index) in near.enumerated() {
        let newer = found[2 * position] + found[2 * position + 1]
        records[index].value =
          newer.first { $0.value != MaskAuditCommand.mark }?.value ?? records[index].value
      }
      list.work += size / 64
      return list.addMatches(records[..<end], hasMore: hasMore)
    }
    let reads = near.flatMap { index -> [StoreRead] in
      [
        .get(Keys.key(.unmaskedAudit, Keys.id(records[index].key) ?? .none)),
        .get(records[index].key),
      ]
    }
    return reads.isEmpty ? finish([]) : .read(reads, QueryRun { finish($0) })
  }

  /// - Parameter hasMore: whether the batch may have been cut short. The byte limit of a scan is
  ///   approximate, so that applies to any large batch.
  private mutating func addMatches(_ records: ArraySlice<StoreRecord>, hasMore: Bool) -> QueryStep {
    var last: UInt64 = 0
    for stored in records {
      guard let id = Keys.id(stored.key), let record = AuditRecord(stored.value) else {
        return .failure(
          Failure(.dataLoss, .internalError, "a stored audit event is corrupt and cannot be read"))
      }
      if page.isDescending, record.time < oldest { return answer(next: nil) }
      scanned += 1
      last = id.rawValue
      guard matches(record) else { continue }
      var event = record.message(id)
      event.changes += masking.rows
      response.events.append(event)
      bytes += max(stored.value.count, event.encoded().count)
      if response.events.count == page.size || bytes > Page.maxBytes { return answer(next: last) }
    }
    guard hasMore else { return answer(next: nil) }
    guard scanned >= Page.maxExamined || work >= Filter.maxWorkElsewhere else {
      return read(after: last)
    }
    response.note = ListNote(stoppedEarly: true, scanned: scanned)
    return answer(next: last)
  }

  private mutating func matches(_ record: AuditRecord) -> Bool {
    let job = record.details?.value.job ?? ""
    let execution = Rendering.text(record.details?.value.execution ?? RecordID.none)
    let verdict = page.filter.verdict { term in
      let found: Filter.Value =
        switch term.field {
        // A search for text in the subject also finds an approval by its job, and a run by its id.
        case "subject" where term.op == .has:
          .text(record.subject + (job.isEmpty ? "" : " \(job) \(execution)"))
        case "principal": .text(record.principal)
        case "display_name": .text(record.displayName)
        case "method": .text(record.method)
        case "subject": .text(record.subject)
        case "job": .text(job)
        case "execution": .text(execution)
        case "peer": .text(record.origin)
        case "code": .number(UInt64(record.code.rawValue))
        default: .time(record.time)
        }
      work += term.work(for: found)
      return found
    }
    return verdict == true
  }

  private mutating func answer(next: UInt64?) -> QueryStep {
    response.nextPageToken = next.map(page.token) ?? ""
    return .answer(response.encoded())
  }
}
