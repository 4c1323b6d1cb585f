import Units

/// Decodes the refusals that `write(to:)` stored.
extension Refusal {
  /// Returns nil if the refusal's number is unknown. The caller must also check `record.isDamaged`.
  package init?(from record: inout RecordReader) {
    switch record.number() {
    case 1: self = .required(record.text())
    case 2: self = .unreadable(record.text())
    case 3: self = .textTooLong(record.text(), bytes: record.integer(), maximum: record.integer())
    case 4: self = .tooLarge(record.text(), bytes: record.number(), maximum: record.number())
    case 5: self = .tooMany(record.text(), count: record.integer(), maximum: record.integer())
    case 6:
      self = .outOfRange(
        record.text(), value: record.signed(), minimum: record.signed(), maximum: record.signed())
    case 7:
      self = .durationOutOfRange(
        record.text(), value: record.duration(), maximum: record.duration())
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
    case 25:
      self = .numberExpected(record.text(), minimum: record.signed(), maximum: record.signed())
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
    case 213: self = .jobWatched(record.text())
    case 214: self = .jobNotWatched(record.text())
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
    case 81: self = .queueFull(record.text(), waiting: record.integer(), maximum: record.number())
    case 82: self = .quota(record.value(), count: record.integer())
    case 83: self = .idempotencyKeysFull(count: record.integer())
    case 84: self = .idempotencyKeyReused
    case 85: self = .tooManyListeners(event: record.text(), count: record.integer())
    case 86: self = .chainTooDeep(depth: record.integer())
    case 91: self = .noModuleVersion(record.text(), release: record.text())
    case 92:
      self = .definitionGone(record.id(), version: record.number(), newest: record.number())
    case 90: self = .moduleDisabled(job: record.text(), module: record.text())
    case 87:
      self = .chainTooLong(root: record.id(), made: record.number(), maximum: record.number())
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
    case 181: self = .tooManyPlacements(maximum: record.integer())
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
    case 215: self = .timeTaken(record.id(), by: record.id())
    case 216: self = .backfillOverlaps(operation: record.id())
    case 217: self = .scheduleOwesTimes(schedule: record.text())
    case 144: self = .superseded(record.id(), by: record.id())
    case 143: self = .hookCallsFull(count: record.integer())
    case 150: self = .badLaunch(record.text(), rule: record.value(), text: record.text())
    case 155: self = .secret(SecretRefusal(from: &record))
    case 190: self = .flow(FlowRefusal(from: &record))
    case 191: self = .pool(PoolRefusal(from: &record))
    case 192: self = .approval(ApprovalRefusal(from: &record))
    case 194: self = .calendar(CalendarRefusal(from: &record))
    case 195: self = .host(HostRefusal(from: &record))
    case 196: self = .gate(GateRefusal(from: &record))
    case 205: self = .rename(record.value(), job: record.text(), subject: record.text())
    case 206: self = .revision(RevisionRefusal(from: &record))
    case 207: self = .team(TeamRefusal(from: &record))
    default: return nil
    }
  }
}

extension RecordReader {
  fileprivate mutating func integer() -> Int { Int(truncatingIfNeeded: signed()) }
  fileprivate mutating func int32() -> Int32 { Int32(truncatingIfNeeded: signed()) }
  fileprivate mutating func uint32() -> UInt32 { UInt32(truncatingIfNeeded: signed()) }
}
