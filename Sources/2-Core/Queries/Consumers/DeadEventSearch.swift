import Definitions
import Messages
import StateMachine
import Units

/// One bounded search for a consumer's dead letters that match a filter.
struct DeadEventSearch: Sendable {
  struct Result: Sendable {
    var matches: [(letter: DeadEvent, event: EventRecord)] = []
    /// The last offset that was examined, or nil if no candidates remain.
    var resumeAfter: UInt64?
  }

  static let fields = EventFields.all + [.init("reason", .prose), .init("deliveries", .number)]

  private var letters: [DeadEvent] = []
  private var hasMore = false
  private let filter: Filter
  private let maxMatches: Int

  init(_ candidates: some Sequence<DeadEvent>, _ filter: Filter, maxMatches: Int) {
    self.filter = filter
    self.maxMatches = maxMatches
    var bytes = 1 << 20
    for letter in candidates {
      hasMore = bytes <= 0 || letters.count == (filter.isEmpty ? maxMatches : EventScan.pageSize)
      if hasMore { break }
      letters.append(letter)
      bytes -= letter.event.size
    }
  }

  /// Runs the search. If an event has been deleted or the caller may not see it, only its offset,
  /// id and time are returned.
  func run(_ visibility: Visibility, then: @escaping @Sendable (Result) -> QueryStep) -> QueryStep {
    EventReads.events(at: letters.map(\.event.offset)) { stored in
      var (result, work) = (Result(), 0)
      for (letter, stored) in zip(letters, stored) {
        guard result.matches.count < maxMatches, work < Filter.maxWorkElsewhere else {
          return then(result)
        }
        var event = EventRecord()
        (event.offset, event.id, event.time) = (
          letter.event.offset, letter.event.id, letter.event.time
        )
        if let stored, visibility.showsWhole(stored) { event = stored }
        let isMatch = filter.matches(event, work: &work) { field in
          switch field {
          case "reason": .text(letter.reason)
          case "deliveries": .number(UInt64(letter.deliveries))
          default: nil
          }
        }
        if isMatch { result.matches.append((letter, event)) }
        result.resumeAfter = event.offset
      }
      if !hasMore { result.resumeAfter = nil }
      return then(result)
    }
  }
}

extension Visibility {
  func showsWhole(_ record: EventRecord) -> Bool {
    if !isLimited, showsSessions { return true }
    let event = Rendering.event(record)
    return !redacts(event) && view(of: event) != nil
  }
}

extension StateMachine {
  func listDeadEvents(_ request: ListDeadLettersRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    guard let index = shownConsumer(request.consumer, visibility) else {
      return .refused(.notFound(.consumer, name: request.consumer))
    }
    let consumer = consumers[index]
    let page = try Page(
      of: "dead letters", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: DeadEventSearch.fields, path: consumer.id.text)
    var offsets = consumer.deadOffsets.filter(page.followsPreviousPage)
    if page.isDescending { offsets.reverse() }
    let search = DeadEventSearch(
      offsets.lazy.compactMap { consumer.deadLetters[$0] }, page.filter, maxMatches: page.size)
    return search.run(visibility) { result in
      let letters = result.matches.map { letter, event in
        DeadLetter(
          event: Rendering.event(event), deliveries: letter.deliveries, reason: letter.reason,
          time: letter.time)
      }
      let token = result.resumeAfter.map(page.token) ?? ""
      return .answer(ListDeadLettersResponse(deadLetters: letters, nextPageToken: token).encoded())
    }
  }
}
