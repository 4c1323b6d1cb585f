import Units

/// The encoding in which a refusal is stored under its idempotency key. Once a release has used a
/// number, that number and the order of its values never change. A new kind of refusal takes a new
/// number.
extension Refusal {
  /// The maximum number of bytes of a text that are stored.
  static let maxText = 256

  package func write(to record: inout RecordWriter) {
    switch self {
    case .required(let field): record.refusal(1, field)
    case .unreadable(let field): record.refusal(2, field)
    case .textTooLong(let field, let bytes, let maximum): record.refusal(3, field, bytes, maximum)
    case .tooLarge(let field, let bytes, let maximum): record.refusal(4, field, bytes, maximum)
    case .tooMany(let field, let count, let maximum): record.refusal(5, field, count, maximum)
    case .outOfRange(let field, let value, let minimum, let maximum):
      record.refusal(6, field, value, minimum, maximum)
    case .durationOutOfRange(let field, let value, let maximum):
      record.refusal(7, field, value, maximum)
    case .unknownValue(let field, let value): record.refusal(8, field, value)
    case .badName(let field, let kind, let name): record.refusal(9, field, kind.rawValue, name)
    case .badID(let field, let text): record.refusal(10, field, text)
    case .badHash(let field): record.refusal(11, field)
    case .badPath(let field, let path): record.refusal(12, field, path)
    case .badLabelKey(let field, let key): record.refusal(13, field, key)
    case .givenTwice(let field, let name): record.refusal(14, field, name)
    case .exclusive(let field, let other): record.refusal(15, field, other)
    case .endsBeforeStart(let field): record.refusal(16, field)
    case .emptyExpression(let field): record.refusal(17, field)
    case .notUpdatable(let kind, let path): record.refusal(18, kind.rawValue, path)
    case .reservedSource(let field): record.refusal(20, field)
    case .jsonSyntax(let field, let line, let column): record.refusal(21, field, line, column)
    case .wrongType(let field, let expected): record.refusal(22, field, expected.rawValue)
    case .unknownMember(let field, let allowed): record.refusal(23, field, allowed)
    case .meaningless(let field): record.refusal(24, field)
    case .numberExpected(let field, let minimum, let maximum):
      record.refusal(25, field, minimum, maximum)
    case .unsupportedHere(let field, let instead): record.refusal(27, field, instead)
    case .noTiming(let field): record.refusal(26, field)
    case .notFound(let kind, let name): record.refusal(30, kind.rawValue, name)
    case .unknownReference(let field, let kind, let name):
      record.refusal(31, field, kind.rawValue, name)
    case .ambiguous(let field, let kind, let name, let count):
      record.refusal(32, field, kind.rawValue, name, count)
    case .exists(let kind, let name, let id): record.refusal(33, kind.rawValue, name, id)
    case .scheduleExists(let field, let job): record.refusal(38, field, job)
    case .keptWhileLive(let job, let id): record.refusal(34, job, id)
    case .jobDeleted(let job, let live): record.refusal(35, job, live)
    case .moduleDisabled(let job, let module): record.refusal(90, job, module)
    case .noModuleVersion(let module, let release): record.refusal(91, module, release)
    case .definitionGone(let id, let version, let newest): record.refusal(92, id, version, newest)
    case .versionMismatch(let kind, let name, let has, let expected):
      record.refusal(36, kind.rawValue, name, has, expected)
    case .foreignJob(let field): record.refusal(37, field)
    case .jobHasLiveExecutions(let job, let live): record.refusal(50, job, live)
    case .jobWatched(let job): record.refusal(213, job)
    case .jobNotWatched(let job): record.refusal(214, job)
    case .executionLive(let id, let state): record.refusal(51, id, state.rawValue)
    case .executionEnded(let id): record.refusal(52, id)
    case .executionGone: record.refusal(66)
    case .jobOfExecutionDeleted(let id): record.refusal(53, id)
    case .duplicateExecution(let id): record.refusal(54, id)
    case .moduleEnabled(let field): record.refusal(55, field)
    case .sessionExpired(let id): record.refusal(56, id)
    case .logGap(let end, let offset): record.refusal(57, end, offset)
    case .chunkGap(let chunks, let given, let received): record.refusal(58, chunks, given, received)
    case .chunkSize(let bytes): record.refusal(59, bytes)
    case .bundleCorrupt(let found, let named): record.refusal(60, found, named)
    case .bundleUnknown(let hash): record.refusal(61, hash)
    case .bundleIncomplete(let hash, let received): record.refusal(62, hash, received)
    case .zonesChanged(let inForce, let replaced): record.refusal(63, inForce, replaced)
    case .newestMember(let node): record.refusal(64, node.rawValue)
    case .rerunNotConfirmed: record.refusal(65)
    case .denied, .foreignSession:
      preconditionFailure("a permission refusal must never be stored: see storeAnswer")
    case .lastAdmin: record.refusal(100)
    case .belongsToAnother(let kind, let principal): record.refusal(101, kind.rawValue, principal)
    case .badSecretHash(let bytes): record.refusal(102, bytes)
    case .publisherScope(let field): record.refusal(103, field)
    case .badPointer(let field, let text): record.refusal(110, field, text)
    case .dueTimeDecided(let due): record.refusal(111, due)
    case .operationEnded(let id): record.refusal(112, id)
    case .rightsLost(let principal): record.refusal(113, principal)
    case .signIn(let rule): record.refusal(114, rule.rawValue)
    case .timeOutOfRange(let field, let after, let latest):
      record.refusal(115, field, after, latest)
    case .badSelector(let field, let text):
      record.refusal(180, field)
      record.text(text)
    case .tooManyPlacements(let maximum): record.refusal(181, maximum)
    case .badFilter(let field): record.refusal(120, field)
    case .offsetOutOfRange(let field, let offset, let first, let last):
      record.refusal(121, field, offset, first, last)
    case .badLaunch(let field, let rule, let text): record.refusal(150, field, rule.rawValue, text)
    case .needsSetting(let field, let setting): record.refusal(122, field, setting)
    case .notDelivered(let field, let offset): record.refusal(123, field, offset)
    case .consumerHasJob(let name): record.refusal(124, name)
    case .routeDisabled(let module): record.refusal(140, module)
    case .filtersTooCostly(let field): record.refusal(141, field)
    case .delayedEventsFull(let count, let bytes, let isFinal):
      record.refusal(142, count, bytes, isFinal)
    case .calendar(let refusal):
      record.number(194)
      refusal.write(to: &record)
    case .host(let refusal):
      record.number(195)
      refusal.write(to: &record)
    case .rename(let obstacle, let job, let subject):
      record.number(205)
      record.byte(obstacle.rawValue)
      for name in [job, subject] { record.shortText(name) }
    case .revision(let refusal):
      record.number(206)
      refusal.write(to: &record)
    case .approval(let refusal):
      record.number(192)
      refusal.write(to: &record)
    case .pool(let refusal):
      record.number(191)
      refusal.write(to: &record)
    case .flow(let refusal):
      record.number(190)
      refusal.write(to: &record)
    case .gate(let refusal):
      record.number(196)
      refusal.write(to: &record)
    case .secret(let refusal):
      record.number(155)
      refusal.write(to: &record)
    case .team(let refusal):
      record.number(207)
      refusal.write(to: &record)
    case .timeTaken(let id, let other): record.refusal(215, id, other)
    case .backfillOverlaps(let operation): record.refusal(216, operation)
    case .scheduleOwesTimes(let schedule): record.refusal(217, schedule)
    case .superseded(let id, let newer): record.refusal(144, id, newer)
    case .hookCallsFull(let count): record.refusal(143, count)
    case .foreignEvent(let field, let name): record.refusal(165, field, name)
    case .undeclaredEvent(let field, let name): record.refusal(130, field, name)
    case .eventTypeFull(let type, let cap, let isFinal): record.refusal(131, type, cap, isFinal)
    case .badHardCap: record.refusal(132)
    case .eventTypeInUse(let type, let module): record.refusal(133, type, module)
    case .builtInEventType(let name): record.refusal(134, name)
    case .emitterConflict(let field, let module): record.refusal(135, field, module)
    case .tooManyTypePatterns(let count): record.refusal(136, count)
    case .entryFull: record.refusal(80)
    case .queueFull(let field, let waiting, let maximum):
      record.refusal(81, field, waiting, maximum)
    case .quota(let kind, let count): record.refusal(82, kind.rawValue, count)
    case .idempotencyKeysFull(let count): record.refusal(83, count)
    case .idempotencyKeyReused: record.refusal(84)
    case .tooManyListeners(let event, let count): record.refusal(85, event, count)
    case .chainTooDeep(let depth): record.refusal(86, depth)
    case .chainTooLong(let root, let made, let maximum): record.refusal(87, root, made, maximum)
    }
  }
}

extension RecordWriter {
  fileprivate mutating func refusal(_ kind: Int, _ values: any RefusalValue...) {
    number(kind)
    for value in values { value.store(in: &self) }
  }

  mutating func shortTexts(_ values: [String]) {
    number(values.count)
    for value in values { shortText(value) }
  }

  /// Writes a text truncated to `Refusal.maxText` bytes, because user input can be as long as a
  /// whole request.
  mutating func shortText(_ value: String) {
    text(value.prefix(bytes: Refusal.maxText))
  }
}

/// A value in a refusal. Its type decides how it is stored, so a released refusal must keep its types.
private protocol RefusalValue {
  func store(in record: inout RecordWriter)
}

extension String: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.shortText(self) }
}

extension [String]: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.shortTexts(self) }
}

extension Bool: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.flag(self) }
}

extension UInt8: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.byte(self) }
}

extension UInt64: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.number(self) }
}

extension Int64: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.signed(self) }
}

extension Int: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.signed(Int64(self)) }
}

extension Int32: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.signed(Int64(self)) }
}

extension UInt32: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.signed(Int64(self)) }
}

extension RecordID: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.id(self) }
}

extension Instant: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.time(self) }
}

extension TimeSpan: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.duration(self) }
}

extension Hash128: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.hash(self) }
}

extension ContentHash: RefusalValue {
  fileprivate func store(in record: inout RecordWriter) { record.content(self) }
}
