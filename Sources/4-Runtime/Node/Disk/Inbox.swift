import Journal
import NIOCore
import Storage
import Synchronization
import Units

/// A result that a disk thread reports to the event loop.
enum DiskEvent: Sendable {
  /// Everything up to this mark is durable.
  case durable(UInt64)
  case logRead(UInt64, Result<[JournalEntry], StorageError>)
  case logCompactionDone(LogIndex)
  case written(UInt64)
  case flushed(UInt64, Result<LogIndex, StorageError>)
  case stateRead(UInt64, StateReads)
  case checkpoint(UInt64, Result<SnapshotManifest, StorageError>)
  case contents(UInt64, Result<Hash128, StorageError>)
  case verified(UInt64, Result<Bytes?, StorageError>)
  case reclaimed(Result<Void, StorageError>)
  /// A fatal error, after which the process exits.
  case failed(StorageError)
}

/// Delivers results from the disk threads to the event loop in batches.
///
/// The inbox needs no limit of its own, because every event answers one request from the loop, and
/// those requests are limited.
final class Inbox: Sendable {
  private struct State {
    var events: [DiskEvent] = []
    var isDeliveryScheduled = false
  }

  private let state = Mutex(State())
  private let loop: any EventLoop
  private let deliver: NIOLoopBound<([DiskEvent]) -> Void>

  /// Must be called on the event loop.
  init(loop: any EventLoop, deliver: @escaping ([DiskEvent]) -> Void) {
    self.loop = loop
    self.deliver = NIOLoopBound(deliver, eventLoop: loop)
  }

  /// May be called on any thread.
  func post(_ event: DiskEvent) {
    let mustSchedule = state.withLock { state in
      state.events.append(event)
      defer { state.isDeliveryScheduled = true }
      return !state.isDeliveryScheduled
    }
    guard mustSchedule else { return }
    loop.execute { [self] in
      let events = state.withLock { state in
        state.isDeliveryScheduled = false
        var events: [DiskEvent] = []
        swap(&events, &state.events)
        return events
      }
      deliver.value(events)
    }
  }
}
