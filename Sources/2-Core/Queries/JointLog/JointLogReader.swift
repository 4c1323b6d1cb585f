import Messages
import StateMachine
import Units

/// Reads one page of a joint log, on any thread. The work and the memory for a page are limited,
/// whatever the number of parts and the size of their logs.
struct JointLogReader: Sendable {
  let run: RecordID
  let request: ListLogsRequest
  let maxLines: Int
  let visibility: Visibility
  /// Whether the index receives all further chunks. Otherwise the unlisted chunks may still grow, and
  /// a reader must not move past them.
  let isSettled: Bool
  let answer: @Sendable (JointLogReader) -> Bytes
  /// Nil if the flow has closed, or if the page is not expected to reach the unlisted chunks.
  var liveParts: JointLogParts?
  var isLiveFlow = false
  var isIndexComplete = false
  var page = JointLogPage()
  /// When reading backwards, the position after the first chunk that was read.
  var newest: JointLogCursor?
  var droppedBytes: UInt64 = 0
  /// Whether a chunk was missing, because its execution has been deleted.
  var hasGaps = false
  var work = Work()

  struct Work: Sendable {
    var reads = 0
    var bytesRead = 0
    var bytesInPage = 0

    var isUsedUp: Bool { reads >= 2_000 || bytesRead >= LogPage.maxBytes }
  }

  private static let scanBytes = 128 << 10
  private static let partsPerRound = 8

  private var isBackwards: Bool { request.tail }

  func begin() -> QueryStep {
    var reader = self
    if isBackwards, !isSettled { reader.page.next = min(page.next, .indexStart) }
    let cursor = reader.page.next
    let isInIndex = isBackwards ? cursor > .indexStart : cursor.isIndexed
    return isInIndex ? reader.readIndex() : reader.readUnlisted()
  }

  private func finish(hasMore: Bool) -> QueryStep {
    var reader = self
    reader.page.hasMore = hasMore
    if isBackwards { reader.page.lines.reverse() }
    return .answer(answer(reader))
  }

  /// Returns the keys of `all` that are ahead of the cursor, including a chunk that was read in part.
  private func ahead(in all: Keys.Range) -> Keys.Range {
    let cursor = page.next
    return isBackwards
      ? Keys.Range(
        lower: all.lower, upper: (cursor.line > 0 ? cursor.nextChunk : cursor).key(in: run))
      : Keys.Range(lower: cursor.key(in: run), upper: all.upper)
  }

  private func scan(_ range: Keys.Range, limit: Int) -> StoreRead {
    .scan(range, reversed: isBackwards, limit: limit, bytes: Self.scanBytes)
  }

  private static func mayHaveMore(_ records: [StoreRecord], limit: Int) -> Bool {
    records.count >= limit || records.storedBytes > scanBytes / 2
  }

  private func read(
    _ reads: [StoreRead], _ next: @escaping @Sendable (inout Self, QueryRun.Found) -> QueryStep
  ) -> QueryStep {
    .read(
      reads,
      QueryRun { found in
        var reader = self
        reader.work.reads += reads.count
        reader.work.bytesRead += found.reduce(0) { $0 + $1.storedBytes }
        return next(&reader, found)
      })
  }

  // MARK: The index

  private func readIndex() -> QueryStep {
    if work.isUsedUp { return finish(hasMore: true) }
    let all = Keys.Range(
      lower: JointLogCursor.indexStart.key(in: run), upper: Keys.attemptLog(run, 1))
    return read([scan(ahead(in: all), limit: 250)]) { reader, found in
      reader.readChunks(of: found.first ?? [], limit: 250)
    }
  }

  private func readChunks(of records: [StoreRecord], limit: Int) -> QueryStep {
    var entries: [(position: JointLogCursor, entry: JointLogIndex.Entry?)] = []
    var reads: [StoreRead] = []
    var bytes = 0
    // One line more than fits shows whether there is another page.
    let wanted = maxLines - page.lines.count + 1
    for record in records where reads.count < wanted && bytes < 128 * wanted {
      var entry = JointLogIndex.Entry.decode(record.value)
      if entry?.jobs.allSatisfy({ visibility.shows(job: $0) }) == false { entry = nil }
      entries.append((JointLogCursor(key: record.key) ?? page.next, entry))
      guard let entry else { continue }
      reads.append(.get(entry.chunk.key(in: run)))
      bytes += entry.bytes
    }
    let hasMore = entries.count < records.count || Self.mayHaveMore(records, limit: limit)
    let next: @Sendable (inout Self, QueryRun.Found) -> QueryStep = { [entries] reader, found in
      var found = found[...]
      for (position, entry) in entries {
        guard let entry, let chunk = found.popFirst()?.first.flatMap({ LogRecord($0.value) }) else {
          if entry != nil { reader.hasGaps = true }
          reader.pass(position)
          continue
        }
        guard reader.add(chunk, at: position, stored: entry.chunk, part: entry.part) else {
          return reader.finish(hasMore: true)
        }
      }
      if hasMore { return reader.readIndex() }
      guard reader.isBackwards else { return reader.finish(hasMore: false) }
      reader.pass(.indexStart, isEmpty: true)
      return reader.readUnlisted()
    }
    var reader = self
    return reads.isEmpty ? next(&reader, []) : read(reads, next)
  }

  // MARK: Unlisted chunks

  private func readUnlisted() -> QueryStep {
    if isIndexComplete { return leaveUnlisted() }
    if let liveParts { return readUnlisted(of: liveParts) }
    // The next page begins here, and gets the flow's members from the state machine.
    if isLiveFlow { return finish(hasMore: true) }
    return read([.get(Keys.key(.flowArchive, run))]) { reader, found in
      let members = found.first?.first.flatMap { FlowArchive.decode($0.value) } ?? []
      reader.work.bytesRead = 0
      return reader.readUnlisted(of: JointLogParts(of: reader.run, archived: members))
    }
  }

  private func leaveUnlisted() -> QueryStep {
    guard !isBackwards, isSettled else { return finish(hasMore: false) }
    var reader = self
    reader.page.next = .indexStart
    return reader.readIndex()
  }

  private func readUnlisted(of parts: JointLogParts) -> QueryStep {
    let (all, first) = (parts.list(of: run, visibility), page.next.execution)
    return readUnlisted(
      isBackwards
        ? all.filter { $0.execution <= first }.reversed()[...]
        : all.drop { $0.execution < first })
  }

  private func readUnlisted(_ parts: ArraySlice<JointLogParts.Part>) -> QueryStep {
    guard let first = parts.first else { return leaveUnlisted() }
    var reader = self
    let (start, end) = (
      JointLogCursor(execution: first.execution, attempt: 1),
      JointLogCursor(execution: first.execution, attempt: .max, offset: .max - 1)
    )
    reader.page.next = min(max(page.next, start), end)
    if work.isUsedUp { return reader.finish(hasMore: true) }
    // Most parts have few chunks, so the beginnings of the next parts are read in the same round.
    let round = parts.prefix(Self.partsPerRound).enumerated().map {
      (part: $1, limit: $0 == 0 ? 100 : 4)
    }
    let reads = round.map { part, limit in
      var all = Keys.starting(with: Keys.key(.log, part.execution))
      all.lower = Keys.attemptLog(part.execution, 1)
      return scan(part.execution == first.execution ? reader.ahead(in: all) : all, limit: limit)
    }
    return reader.read(reads) { reader, found in
      var rest = parts
      for ((part, limit), records) in zip(round, found) {
        var hasMore = Self.mayHaveMore(records, limit: limit)
        for record in records {
          guard let position = JointLogCursor(key: record.key) else { continue }
          guard let chunk = LogRecord(record.value) else {
            reader.hasGaps = true
            reader.pass(position)
            continue
          }
          if chunk.listing.isDisjoint(with: part.listing) {
            guard reader.add(chunk, at: position, stored: position, part: part.name) else {
              return reader.finish(hasMore: true)
            }
          } else if reader.isBackwards {
            reader.page.next = position
          } else {
            // Once the index lists one of a part's chunks, it lists all later ones.
            hasMore = false
            break
          }
        }
        if hasMore { break }
        rest.removeFirst()
      }
      return reader.readUnlisted(rest)
    }
  }

  // MARK: Lines

  /// Moves the cursor past a chunk.
  private mutating func pass(_ position: JointLogCursor, isEmpty: Bool = false) {
    if newest == nil { newest = isEmpty ? position : position.nextChunk }
    page.next = isBackwards ? position : position.nextChunk
  }

  /// Adds the chunk's lines that are ahead of the cursor. Returns false if some of them do not fit.
  private mutating func add(
    _ chunk: LogRecord, at position: JointLogCursor, stored: JointLogCursor, part: String
  ) -> Bool {
    let lines = LogPage.lines(of: chunk, at: stored.offset)
    let edge = page.next.chunk == position ? min(Int(page.next.line), lines.count) : nil
    let indexes =
      isBackwards ? Array((0..<(edge ?? lines.count)).reversed()) : Array((edge ?? 0)..<lines.count)
    let execution = stored.execution.text
    func cursor(before index: Int) -> JointLogCursor {
      var cursor = position
      cursor.line = UInt32(clamping: index)
      return index == lines.count ? position.nextChunk : cursor
    }
    if newest == nil { newest = position.nextChunk }
    for index in indexes {
      var line = lines[index]
      let isWanted = request.stream == .unspecified || line.stream == request.stream
      if isWanted, page.lines.count == maxLines || work.bytesInPage >= LogPage.maxBytes {
        page.next = cursor(before: isBackwards ? index + 1 : index)
        return false
      }
      if index == 0 { droppedBytes &+= chunk.dropped }
      guard isWanted else { continue }
      (line.attempt, line.execution, line.part) = (UInt32(stored.attempt), execution, part)
      work.bytesInPage += line.text.utf8.count + part.utf8.count + 64
      page.lines.append((line, cursor(before: index + 1)))
    }
    pass(position)
    return true
  }
}
