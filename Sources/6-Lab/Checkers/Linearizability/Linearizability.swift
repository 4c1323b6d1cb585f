/// Decides whether a history is linearizable (Herlihy and Wing, 1990): whether the model allows an
/// order of its requests in which each takes effect between its beginning and its end.
///
/// This is the search of Wing and Gong (1993) with Lowe's cache ("Testing for linearizability",
/// 2017). It tries every request that may come next, but never the same set of placed requests with
/// the same state twice. Split histories by key before: linearizability is local, and the search is
/// exponential in the number of concurrent requests.
///
/// - Complexity: O(requests × concurrent requests) for histories that hold and have few unknown
///   outcomes; never more than `limit` steps, each O(requests / 64).
public struct Linearizability<Model: SequentialModel>: Sendable {
  public typealias Item = Request<Model.Input, Model.Output>

  public var model: Model
  /// The maximum number of model steps, which also limits the number of cached states.
  public var limit: Int

  public init(_ model: Model, limit: Int = 1_000_000) {
    self.model = model
    self.limit = limit
  }

  public func check(_ requests: [Item]) -> Verdict {
    var search = Search(requests)
    return search.run(model, limit)
  }

  /// A doubly linked list of the requests' beginnings and ends, in the order of time. A request
  /// that has been placed is unlinked.
  private struct Search {
    private struct Node {
      var request: Int
      var isEnd: Bool
      var before: Int
      var after: Int
    }

    private struct Seen: Hashable {
      var placed: [UInt64]
      var state: Model.State
    }

    private let requests: [Item]
    /// The list's nodes. The first node is the head.
    private var nodes: [Node] = []
    private var endOf: [Int]
    /// The number of answered requests that are not placed yet.
    private var left = 0
    private var placed: [UInt64]
    private var seen: Set<Seen> = []

    init(_ requests: [Item]) {
      self.requests = requests
      endOf = [Int](repeating: -1, count: requests.count)
      placed = [UInt64](repeating: 0, count: (requests.count + 63) / 64)
      var order: [(time: UInt64, isEnd: Bool, request: Int)] = []
      for (number, request) in requests.enumerated() {
        order.append((request.began, false, number))
        // A request with an unknown outcome has no end: it may take effect at any later time, or
        // never.
        if request.output != nil {
          order.append((request.ended, true, number))
          left += 1
        }
      }
      order.sort {
        ($0.time, $0.isEnd ? 1 : 0, $0.request) < ($1.time, $1.isEnd ? 1 : 0, $1.request)
      }
      nodes.append(Node(request: -1, isEnd: false, before: -1, after: order.isEmpty ? -1 : 1))
      for (index, item) in order.enumerated() {
        if item.isEnd { endOf[item.request] = index + 1 }
        nodes.append(
          Node(
            request: item.request, isEnd: item.isEnd, before: index,
            after: index + 1 < order.count ? index + 2 : -1))
      }
    }

    mutating func run(_ model: Model, _ limit: Int) -> Verdict {
      var state = model.initial
      var stack: [(node: Int, state: Model.State)] = []
      var node = nodes[0].after
      var steps = 0
      var deepest = -1
      var stuck = 0
      while left > 0 {
        if node > 0, !nodes[node].isEnd {
          steps += 1
          if steps > limit { return .undecided(steps: limit) }
          let number = nodes[node].request
          let request = requests[number]
          // A request with an unknown outcome need not be placed if it changes nothing.
          if let next = model.step(state, request.input, request.output),
            request.output != nil || next != state
          {
            placed[number / 64] |= 1 << UInt64(number % 64)
            if seen.insert(Seen(placed: placed, state: next)).inserted {
              stack.append((node, state))
              state = next
              lift(node)
              if request.output != nil { left -= 1 }
              node = nodes[0].after
              continue
            }
            placed[number / 64] &= ~(1 << UInt64(number % 64))
          }
          node = nodes[node].after
          continue
        }
        // This request has ended without having been placed, so an earlier choice was wrong.
        if stack.count > deepest {
          deepest = stack.count
          stuck = node > 0 ? nodes[node].request : 0
        }
        guard let last = stack.popLast() else { return .broken(at: stuck) }
        let number = nodes[last.node].request
        state = last.state
        placed[number / 64] &= ~(1 << UInt64(number % 64))
        if requests[number].output != nil { left += 1 }
        unlift(last.node)
        node = nodes[last.node].after
      }
      return .holds
    }

    private mutating func lift(_ node: Int) {
      unlink(node)
      let end = endOf[nodes[node].request]
      if end > 0 { unlink(end) }
    }

    private mutating func unlift(_ node: Int) {
      let end = endOf[nodes[node].request]
      if end > 0 { link(end) }
      link(node)
    }

    private mutating func unlink(_ node: Int) {
      nodes[nodes[node].before].after = nodes[node].after
      if nodes[node].after > 0 { nodes[nodes[node].after].before = nodes[node].before }
    }

    private mutating func link(_ node: Int) {
      nodes[nodes[node].before].after = node
      if nodes[node].after > 0 { nodes[nodes[node].after].before = node }
    }
  }
}
