import Units

/// The encoding in which a refusal is stored under its idempotency key. Once a release has used a
/// number, that number and the order of its values never change. A new kind of refusal takes a new
/// number.
extension Refusal {
  /// The maximum number of bytes of a text that are stored.
  static let maxText = 256

  func write(to record: inout RecordWriter) {
    switch self {
    case .required(let field):
      record.number(1)
      record.shortText(field)
    case .unreadable(let field):
      record.number(2)
      record.shortText(field)
    case .textTooLong(let field, let bytes, let maximum):
      record.number(3)
      record.shortText(field)
      record.signed(Int64(bytes))
      record.signed(Int64(maximum))
    case .tooLarge(let field, let bytes, let maximum):
      record.number(4)
      record.shortText(field)
      record.number(bytes)
      record.number(maximum)
    case .tooMany(let field, let count, let maximum):
      record.number(5)
      record.shortText(field)
      record.signed(Int64(count))
      record.signed(Int64(maximum))
    case .outOfRange(let field, let value, let minimum, let maximum):
      record.number(6)
      record.shortText(field)
      record.signed(value)
      record.signed(minimum)
      record.signed(maximum)
    case .durationOutOfRange(let field, let value, let maximum):
      record.number(7)
      record.shortText(field)
      record.duration(value)
      record.duration(maximum)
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
    case .numberExpected(let field, let minimum, let maximum):
      record.number(25)
      record.shortText(field)
      record.signed(minimum)
      record.signed(maximum)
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
      preconditionFailure("a permission refusal must never be stored: see storeAnswer")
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
    case .tooManyPlacements(let maximum):
      record.number(181)
      record.signed(Int64(maximum))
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
    case .calendar(let refusal):
      record.number(194)
      refusal.write(to: &record)
    case .host(let refusal):
      record.number(195)
      refusal.write(to: &record)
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
    case .queueFull(let field, let waiting, let maximum):
      record.number(81)
      record.shortText(field)
      record.signed(Int64(waiting))
      record.number(maximum)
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
    case .chainTooLong(let root, let made, let maximum):
      record.number(87)
      record.id(root)
      record.number(made)
      record.number(maximum)
    }
  }
}

extension RecordWriter {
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
