import Units

/// The form in which a refusal is stored under its idempotency key. Once a release has written a
/// number and the order of its values, they never change; a new rule takes a new number.
extension Refusal {
  /// The most bytes of a text that are stored.
  static let mostText = 256

  func write(to record: inout RecordWriter) {
    switch self {
    case .required(let field):
      record.number(1)
      record.shortText(field)
    case .unreadable(let field):
      record.number(2)
      record.shortText(field)
    case .textTooLong(let field, let bytes, let most):
      record.number(3)
      record.shortText(field)
      record.signed(Int64(bytes))
      record.signed(Int64(most))
    case .tooLarge(let field, let bytes, let most):
      record.number(4)
      record.shortText(field)
      record.number(bytes)
      record.number(most)
    case .tooMany(let field, let count, let most):
      record.number(5)
      record.shortText(field)
      record.signed(Int64(count))
      record.signed(Int64(most))
    case .outOfRange(let field, let value, let least, let most):
      record.number(6)
      record.shortText(field)
      record.signed(value)
      record.signed(least)
      record.signed(most)
    case .spanOutOfRange(let field, let value, let most):
      record.number(7)
      record.shortText(field)
      record.span(value)
      record.span(most)
    case .unknownValue(let field, let value):
      record.number(8)
      record.shortText(field)
      record.signed(Int64(value))
    case .badName(let field, let kind, let name):
      record.number(9)
      record.shortText(field)
      record.byte(kind.rawValue)
      record.shortText(name)
    case .badID(let field, let text):
      record.number(10)
      record.shortText(field)
      record.shortText(text)
    case .badHash(let field):
      record.number(11)
      record.shortText(field)
    case .badPath(let field, let path):
      record.number(12)
      record.shortText(field)
      record.shortText(path)
    case .badLabelKey(let field, let key):
      record.number(13)
      record.shortText(field)
      record.shortText(key)
    case .givenTwice(let field, let name):
      record.number(14)
      record.shortText(field)
      record.shortText(name)
    case .exclusive(let field, let other):
      record.number(15)
      record.shortText(field)
      record.shortText(other)
    case .endsBeforeStart(let field):
      record.number(16)
      record.shortText(field)
    case .emptyExpression(let field):
      record.number(17)
      record.shortText(field)
    case .notUpdatable(let kind, let path):
      record.number(18)
      record.byte(kind.rawValue)
      record.shortText(path)
    case .reservedSource(let field):
      record.number(20)
      record.shortText(field)
    case .jsonSyntax(let field, let line, let column):
      record.number(21)
      record.shortText(field)
      record.signed(Int64(line))
      record.signed(Int64(column))
    case .wrongType(let field, let expected):
      record.number(22)
      record.shortText(field)
      record.byte(expected.rawValue)
    case .unknownMember(let field, let allowed):
      record.number(23)
      record.shortText(field)
      record.shortTexts(allowed)
    case .meaningless(let field):
      record.number(24)
      record.shortText(field)
    case .numberExpected(let field, let least, let most):
      record.number(25)
      record.shortText(field)
      record.signed(least)
      record.signed(most)
    case .unsupportedHere(let field, let instead):
      record.number(27)
      record.shortText(field)
      record.shortTexts(instead)
    case .noTiming(let field):
      record.number(26)
      record.shortText(field)
    case .notFound(let kind, let name):
      record.number(30)
      record.byte(kind.rawValue)
      record.shortText(name)
    case .unknownReference(let field, let kind, let name):
      record.number(31)
      record.shortText(field)
      record.byte(kind.rawValue)
      record.shortText(name)
    case .ambiguous(let field, let kind, let name, let count):
      record.number(32)
      record.shortText(field)
      record.byte(kind.rawValue)
      record.shortText(name)
      record.signed(Int64(count))
    case .exists(let kind, let name, let id):
      record.number(33)
      record.byte(kind.rawValue)
      record.shortText(name)
      record.id(id)
    case .scheduleExists(let field, let job):
      record.number(38)
      record.shortText(field)
      record.shortText(job)
    case .keptWhileLive(let job, let id):
      record.number(34)
      record.shortText(job)
      record.id(id)
    case .jobDeleted(let job, let live):
      record.number(35)
      record.shortText(job)
      record.signed(Int64(live))
    case .moduleDisabled(let job, let module):
      record.number(90)
      record.shortText(job)
      record.shortText(module)
    case .noModuleVersion(let module, let release):
      record.number(91)
      record.shortText(module)
      record.shortText(release)
    case .definitionGone(let id, let version, let newest):
      record.number(92)
      record.id(id)
      record.number(version)
      record.number(newest)
    case .versionMismatch(let kind, let name, let has, let expected):
      record.number(36)
      record.byte(kind.rawValue)
      record.shortText(name)
      record.number(has)
      record.number(expected)
    case .foreignJob(let field):
      record.number(37)
      record.shortText(field)
    case .jobHasLiveExecutions(let job, let live):
      record.number(50)
      record.shortText(job)
      record.signed(Int64(live))
    case .executionLive(let id, let state):
      record.number(51)
      record.id(id)
      record.byte(state.rawValue)
    case .executionEnded(let id):
      record.number(52)
      record.id(id)
    case .executionGone:
      record.number(66)
    case .jobOfExecutionDeleted(let id):
      record.number(53)
      record.id(id)
    case .duplicateExecution(let id):
      record.number(54)
      record.id(id)
    case .moduleEnabled(let field):
      record.number(55)
      record.shortText(field)
    case .sessionExpired(let id):
      record.number(56)
      record.id(id)
    case .logGap(let end, let offset):
      record.number(57)
      record.number(end)
      record.number(offset)
    case .chunkGap(let chunks, let given, let received):
      record.number(58)
      record.signed(Int64(chunks))
      record.signed(Int64(given))
      record.number(received)
    case .chunkSize(let bytes):
      record.number(59)
      record.signed(Int64(bytes))
    case .bundleCorrupt(let found, let named):
      record.number(60)
      record.content(found)
      record.content(named)
    case .bundleUnknown(let hash):
      record.number(61)
      record.content(hash)
    case .bundleIncomplete(let hash, let received):
      record.number(62)
      record.content(hash)
      record.number(received)
    case .zonesChanged(let inForce, let replaced):
      record.number(63)
      record.hash(inForce)
      record.hash(replaced)
    case .newestMember(let node):
      record.number(64)
      record.number(node.rawValue)
    case .rerunNotConfirmed:
      record.number(65)
    case .denied, .foreignSession:
      preconditionFailure("a refusal for lack of rights is not stored: see storeAnswer")
    case .lastAdmin:
      record.number(100)
    case .belongsToAnother(let kind, let principal):
      record.number(101)
      record.byte(kind.rawValue)
      record.shortText(principal)
    case .badSecretHash(let bytes):
      record.number(102)
      record.signed(Int64(bytes))
    case .publisherScope(let field):
      record.number(103)
      record.shortText(field)
    case .badPointer(let field, let text):
      record.number(110)
      record.shortText(field)
      record.shortText(text)
    case .dueTimeDecided(let due):
      record.number(111)
      record.time(due)
    case .operationEnded(let id):
      record.number(112)
      record.id(id)
    case .rightsLost(let principal):
      record.number(113)
      record.shortText(principal)
    case .signIn(let rule):
      record.number(114)
      record.byte(rule.rawValue)
    case .timeOutOfRange(let field, let after, let latest):
      record.number(115)
      record.shortText(field)
      record.time(after)
      record.time(latest)
    case .badSelector(let field, let text):
      record.number(180)
      record.shortText(field)
      record.text(text)
    case .tooManyPlacements(let most):
      record.number(181)
      record.signed(Int64(most))
    case .badFilter(let field):
      record.number(120)
      record.shortText(field)
    case .offsetOutOfRange(let field, let offset, let first, let last):
      record.number(121)
      record.shortText(field)
      for number in [offset, first, last] { record.number(number) }
    case .badLaunch(let field, let rule, let text):
      record.number(150)
      record.shortText(field)
      record.byte(rule.rawValue)
      record.shortText(text)
    case .needsSetting(let field, let setting):
      record.number(122)
      record.shortText(field)
      record.shortText(setting)
    case .notDelivered(let field, let offset):
      record.number(123)
      record.shortText(field)
      record.number(offset)
    case .consumerHasJob(let name):
      record.number(124)
      record.shortText(name)
    case .routeDisabled(let module):
      record.number(140)
      record.shortText(module)
    case .filtersTooCostly(let field):
      record.number(141)
      record.shortText(field)
    case .delayedEventsFull(let count, let bytes, let isFinal):
      record.number(142)
      record.signed(Int64(count))
      record.signed(Int64(bytes))
      record.flag(isFinal)
    case .secret(let refusal):
      record.number(155)
      refusal.write(to: &record)
    case .hookCallsFull(let count):
      record.number(143)
      record.signed(Int64(count))
    case .foreignEvent(let field, let name):
      record.number(165)
      record.shortText(field)
      record.shortText(name)
    case .undeclaredEvent(let field, let name):
      record.number(130)
      record.shortText(field)
      record.shortText(name)
    case .eventTypeFull(let type, let cap, let isFinal):
      record.number(131)
      record.shortText(type)
      record.number(cap)
      record.flag(isFinal)
    case .badHardCap: record.number(132)
    case .eventTypeInUse(let type, let module):
      record.number(133)
      record.shortText(type)
      record.shortText(module)
    case .builtInEventType(let name):
      record.number(134)
      record.shortText(name)
    case .emitterConflict(let field, let module):
      record.number(135)
      record.shortText(field)
      record.shortText(module)
    case .tooManyTypePatterns(let count):
      record.number(136)
      record.signed(Int64(count))
    case .entryFull:
      record.number(80)
    case .queueFull(let field, let waiting, let most):
      record.number(81)
      record.shortText(field)
      record.signed(Int64(waiting))
      record.number(most)
    case .quota(let kind, let count):
      record.number(82)
      record.byte(kind.rawValue)
      record.signed(Int64(count))
    case .idempotencyKeysFull(let count):
      record.number(83)
      record.signed(Int64(count))
    case .idempotencyKeyReused:
      record.number(84)
    case .tooManyListeners(let event, let count):
      record.number(85)
      record.shortText(event)
      record.signed(Int64(count))
    case .chainTooDeep(let depth):
      record.number(86)
      record.signed(Int64(depth))
    case .chainTooLong(let root, let made, let most):
      record.number(87)
      record.id(root)
      record.number(made)
      record.number(most)
    }
  }

  /// Nil if the number is unknown. The reader reports a damaged record.
  init?(from record: inout RecordReader) {
    switch record.number() {
    case 1: self = .required(record.text())
    case 2: self = .unreadable(record.text())
    case 3: self = .textTooLong(record.text(), bytes: record.integer(), most: record.integer())
    case 4: self = .tooLarge(record.text(), bytes: record.number(), most: record.number())
    case 5: self = .tooMany(record.text(), count: record.integer(), most: record.integer())
    case 6:
      self = .outOfRange(
        record.text(), value: record.signed(), least: record.signed(), most: record.signed())
    case 7: self = .spanOutOfRange(record.text(), value: record.span(), most: record.span())
    case 8: self = .unknownValue(record.text(), value: record.int32())
    case 9: self = .badName(record.text(), kind: record.value(), name: record.text())
    case 10: self = .badID(record.text(), text: record.text())
    case 11: self = .badHash(record.text())
    case 12: self = .badPath(record.text(), path: record.text())
    case 13: self = .badLabelKey(record.text(), key: record.text())
    case 14: self = .givenTwice(record.text(), name: record.text())
    case 15: self = .exclusive(record.text(), other: record.text())
    case 16: self = .endsBeforeStart(record.text())
    case 17: self = .emptyExpression(record.text())
    case 18: self = .notUpdatable(record.value(), path: record.text())
    case 20: self = .reservedSource(record.text())
    case 21: self = .jsonSyntax(record.text(), line: record.integer(), column: record.integer())
    case 22: self = .wrongType(record.text(), expected: record.value())
    case 23: self = .unknownMember(record.text(), allowed: record.texts())
    case 24: self = .meaningless(record.text())
    case 25: self = .numberExpected(record.text(), least: record.signed(), most: record.signed())
    case 27: self = .unsupportedHere(record.text(), instead: record.texts())
    case 26: self = .noTiming(record.text())
    case 30: self = .notFound(record.value(), name: record.text())
    case 31: self = .unknownReference(record.text(), kind: record.value(), name: record.text())
    case 32:
      self = .ambiguous(
        record.text(), kind: record.value(), name: record.text(), count: record.integer())
    case 33: self = .exists(record.value(), name: record.text(), id: record.id())
    case 38: self = .scheduleExists(record.text(), job: record.text())
    case 34: self = .keptWhileLive(job: record.text(), id: record.id())
    case 35: self = .jobDeleted(job: record.text(), live: record.integer())
    case 36:
      self = .versionMismatch(
        record.value(), name: record.text(), has: record.number(), expected: record.number())
    case 37: self = .foreignJob(record.text())
    case 50: self = .jobHasLiveExecutions(job: record.text(), live: record.integer())
    case 51: self = .executionLive(record.id(), state: record.value())
    case 52: self = .executionEnded(record.id())
    case 66: self = .executionGone
    case 53: self = .jobOfExecutionDeleted(record.id())
    case 54: self = .duplicateExecution(record.id())
    case 55: self = .moduleEnabled(record.text())
    case 56: self = .sessionExpired(record.id())
    case 57: self = .logGap(end: record.number(), offset: record.number())
    case 58:
      self = .chunkGap(chunks: record.uint32(), given: record.uint32(), received: record.number())
    case 59: self = .chunkSize(bytes: record.integer())
    case 60: self = .bundleCorrupt(found: record.content(), named: record.content())
    case 61: self = .bundleUnknown(record.content())
    case 62: self = .bundleIncomplete(record.content(), received: record.number())
    case 63: self = .zonesChanged(inForce: record.hash(), replaced: record.hash())
    case 64: self = .newestMember(NodeID(record.number()))
    case 65: self = .rerunNotConfirmed
    case 80: self = .entryFull
    case 81: self = .queueFull(record.text(), waiting: record.integer(), most: record.number())
    case 82: self = .quota(record.value(), count: record.integer())
    case 83: self = .idempotencyKeysFull(count: record.integer())
    case 84: self = .idempotencyKeyReused
    case 85: self = .tooManyListeners(event: record.text(), count: record.integer())
    case 86: self = .chainTooDeep(depth: record.integer())
    case 91: self = .noModuleVersion(record.text(), release: record.text())
    case 92:
      self = .definitionGone(record.id(), version: record.number(), newest: record.number())
    case 90: self = .moduleDisabled(job: record.text(), module: record.text())
    case 87: self = .chainTooLong(root: record.id(), made: record.number(), most: record.number())
    case 100: self = .lastAdmin
    case 101: self = .belongsToAnother(record.value(), principal: record.text())
    case 102: self = .badSecretHash(bytes: record.integer())
    case 103: self = .publisherScope(record.text())
    case 110: self = .badPointer(record.text(), text: record.text())
    case 111: self = .dueTimeDecided(record.time())
    case 112: self = .operationEnded(record.id())
    case 113: self = .rightsLost(principal: record.text())
    case 114: self = .signIn(record.value())
    case 115: self = .timeOutOfRange(record.text(), after: record.time(), latest: record.time())
    case 180: self = .badSelector(record.text(), text: record.text())
    case 181: self = .tooManyPlacements(most: record.integer())
    case 120: self = .badFilter(record.text())
    case 121:
      self = .offsetOutOfRange(
        record.text(), offset: record.number(), first: record.number(), last: record.number())
    case 122: self = .needsSetting(record.text(), setting: record.text())
    case 123: self = .notDelivered(record.text(), offset: record.number())
    case 124: self = .consumerHasJob(record.text())
    case 165: self = .foreignEvent(record.text(), name: record.text())
    case 130: self = .undeclaredEvent(record.text(), name: record.text())
    case 131: self = .eventTypeFull(record.text(), cap: record.number(), isFinal: record.flag())
    case 132: self = .badHardCap
    case 133: self = .eventTypeInUse(record.text(), module: record.text())
    case 134: self = .builtInEventType(record.text())
    case 135: self = .emitterConflict(record.text(), module: record.text())
    case 136: self = .tooManyTypePatterns(count: record.integer())
    case 140: self = .routeDisabled(module: record.text())
    case 141: self = .filtersTooCostly(record.text())
    case 142:
      self = .delayedEventsFull(
        count: record.integer(), bytes: record.integer(), isFinal: record.flag())
    case 143: self = .hookCallsFull(count: record.integer())
    case 150: self = .badLaunch(record.text(), rule: record.value(), text: record.text())
    case 155: self = .secret(SecretRefusal(from: &record))
    default: return nil
    }
  }
}

extension RecordWriter {
  fileprivate mutating func shortTexts(_ values: [String]) {
    number(values.count)
    for value in values { shortText(value) }
  }

  /// Shortens a text, because users' texts may be as long as a request.
  fileprivate mutating func shortText(_ value: String) {
    text(value.prefix(bytes: Refusal.mostText))
  }
}

extension RecordReader {
  fileprivate mutating func integer() -> Int { Int(truncatingIfNeeded: signed()) }
  fileprivate mutating func int32() -> Int32 { Int32(truncatingIfNeeded: signed()) }
  fileprivate mutating func uint32() -> UInt32 { UInt32(truncatingIfNeeded: signed()) }
}
