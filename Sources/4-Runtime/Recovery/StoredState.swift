internal import Journal
internal import Messages
internal import Queries
internal import Raft
internal import Replica
internal import StateMachine
internal import Storage
internal import Units

/// Reads a state store without running a node.
enum StoredState {
  static func load(_ store: borrowing StateStore) throws(RecoveryFailure) -> StateMachine {
    let directory = store.directory
    func damaged(_ what: String) -> RecoveryFailure {
      RecoveryFailure(.data, "cannot load the state in \(directory): \(what)")
    }
    var loader = StateMachine.Loader()
    var range = Keys.decisions
    while true {
      let page: StateScan.Page
      do throws(StorageError) {
        page = try store.scan(
          StateScan(lower: range.lower, upper: range.upper, limit: 16_384, byteLimit: 8 << 20))
      } catch { throw RecoveryFailure(error) }
      do throws(Failure) {
        for row in page.rows { try loader.add(row.key, row.value) }
      } catch { throw damaged(error.message) }
      guard page.hasMore, let last = page.rows.last else { break }
      range.lower = last.key + [0]
    }
    do throws(Failure) {
      // Without `consume`, the variable would keep a second copy of the tables that `finish` changes.
      return try (consume loader).finish()
    } catch { throw damaged(error.message) }
  }

  static func configurations(
    _ store: borrowing StateStore
  ) throws(RecoveryFailure) -> StoredConfigurations {
    let record: Bytes?
    do throws(StorageError) {
      record = try store.get(StoredConfigurations.key)
    } catch { throw RecoveryFailure(error) }
    guard let record else { return StoredConfigurations() }
    guard let stored = StoredConfigurations(decoding: record) else {
      throw RecoveryFailure(
        .data,
        """
        cannot load the state in \(store.directory): the record of cluster configurations is \
        malformed
        """)
    }
    return stored
  }

  /// Returns the member records as of the entry `last`. Reads the log's entries without applying
  /// them.
  static func members(
    _ machine: StateMachine, _ log: borrowing RaftLog, through last: LogIndex
  ) throws(RecoveryFailure) -> [MemberRecord] {
    var records = machine.allMembers
    var index = machine.index
    while index < last {
      let page: [JournalEntry]
      do throws(StorageError) {
        page = try log.read(from: index.next(), through: last, maxBytes: 8 << 20)
      } catch { throw RecoveryFailure(error) }
      for entry in page {
        index = entry.index
        guard entry.kind == EntryKind.command.rawValue,
          var reader = CommandBatchReader(entry.payload)
        else { continue }
        while let item = reader.next() {
          guard item.kind == CommandKind.setMember.rawValue,
            let command = MemberCommand(item.body)
          else { continue }
          records.removeAll { $0.node == command.member.node }
          if !command.isRemoved { records.append(command.member) }
        }
      }
    }
    return records
  }

  /// Returns the highest node number among `own`, the member records and the configuration.
  static func highestNode(
    _ records: [MemberRecord], _ members: [Member], _ own: NodeID
  ) -> NodeID {
    var highest = own
    for record in records { highest = max(highest, record.node) }
    for member in members { highest = max(highest, member.id) }
    return highest
  }
}
