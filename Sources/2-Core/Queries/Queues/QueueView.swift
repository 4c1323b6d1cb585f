import Definitions
import Messages
import StateMachine
import Units

extension Rendering {
  static func queue(_ machine: StateMachine, _ slot: Int32) -> Queue {
    let state = machine.queues[slot]
    var queue = state.settings
    queue.name = state.name
    queue.version = state.number
    queue.depthLimit = state.depth == 0 ? machine.settings.queueDepth : state.depth
    if state.isPaused {
      queue.pause = Pause(
        note: state.note, author: state.author, startTime: time(state.pausedSince),
        untilTime: time(state.pausedUntil), permanent: state.isPausePermanent)
    }
    queue.nextWindow = machine.nextWindow(ofQueue: state.name)
    queue.createTime = time(state.created)
    queue.updateTime = time(state.updated)
    queue.running = UInt64(max(0, state.running))
    queue.pending = UInt64(max(0, state.pending))
    queue.blocked = UInt64(state.blocked)
    queue.delayed = UInt64(max(0, state.delayed))
    queue.workers = UInt32(
      clamping: machine.sessions.sessions.count {
        ($0.queues.isEmpty || $0.queues.contains(state.name))
          && machine.mayServe($0, teamOf: state.name)
      })
    return queue
  }
}

extension StateMachine {
  func listQueues(_ request: ListQueuesRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "queues", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", .init("paused", .flag), "labels."])
    // Sorted by name, because the order of creation is not stored.
    let slots = queues.sortedSlots().filter { visibility.shows(queue: queues[$0].name) }
    let selected = page.select(
      slots.indices, key: { UInt64($0) + 1 }, { Rendering.queue(self, slots[$0]) },
      { index, field in
        let queue = self.queues[slots[index]]
        switch field {
        case "name": return .text(queue.name)
        case "paused": return .flag(queue.isPaused)
        default: return label(field, queue.labels)
        }
      })
    return .answer(
      ListQueuesResponse(
        queues: QueueDepths.adding(to: selected.messages, in: self), nextPageToken: selected.token,
        counts: [], note: selected.note
      ).encoded())
  }
}
