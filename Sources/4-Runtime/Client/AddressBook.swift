internal import GRPC
internal import Messages

/// The addresses of a cluster with what is known about each, and the rules for which of them calls
/// may use. An address keeps its index until it is removed.
struct AddressBook {
  enum State: Hashable {
    /// The first check has not ended yet.
    case unchecked
    case healthy
    /// The node has asked clients to prefer another one.
    case unhealthy
    /// The node is a member, but no longer accepts this client's credentials.
    case refusing
    /// There is no connection, or it is not known which cluster it leads to.
    case down
    /// The node has not responded in time.
    case silent
    /// The node belongs to another cluster.
    case foreign
    /// The member was removed, and its index may be reused.
    case vacant

    var isMember: Bool { self == .healthy || self == .unhealthy || self == .refusing }
  }

  static let maxLearned = 64

  private(set) var addresses: [Address]
  var states: [State]
  /// The number of addresses that the user specified. They come first, and are never removed.
  let given: Int
  /// The ID of the cluster, or an empty string while it is unknown.
  private(set) var cluster = ""
  /// Whether `cluster` comes from an earlier process, and no given address has confirmed it.
  private var isRemembered = false
  private var configurationIndex: UInt64 = 0
  var onWarning: ((String) -> Void)?
  private var lastWarnings: [Int: String] = [:]
  private let mayLearn: (Address) -> Bool

  init(given: [Address], mayLearn: @escaping (Address) -> Bool = { _ in true }) {
    self.mayLearn = mayLearn
    addresses = given
    self.given = given.count
    states = given.map { _ in .unchecked }
  }

  var learned: [Address] {
    (given..<addresses.count).filter { states[$0] != .vacant }.map { addresses[$0] }
  }

  /// Whether new calls may go to the address. A learned address must first prove that it is reachable
  /// and belongs to this cluster. A given address is only skipped while a better one exists.
  func isUsable(_ index: Int) -> Bool {
    let state = states[index]
    if state == .healthy || index < given && state == .unchecked { return true }
    if state == .foreign { return index < given && !states.contains(where: \.isMember) }
    return !states.contains(.healthy) && (state.isMember || index < given)
  }

  /// Whether the open calls at the address should be ended, so that they continue on a healthy node.
  func shouldLeave(_ index: Int) -> Bool {
    [.unhealthy, .silent, .foreign].contains(states[index]) && states.contains(.healthy)
  }

  /// Adds an address that a node has named. Returns its index, or nil if the address is ignored.
  @discardableResult
  mutating func add(_ address: Address) -> Int? {
    let known = addresses.firstIndex(of: address)
    if let known, states[known] != .vacant { return known }
    guard !cluster.isEmpty, mayLearn(address) else { return nil }
    // For a remote client, such an address would lead to the client's own host.
    guard !address.isLocal || addresses[..<given].contains(where: \.isLocal) else { return nil }
    if let index = known ?? states.firstIndex(of: .vacant) {
      (addresses[index], states[index]) = (address, .unchecked)
      return index
    }
    guard addresses.count < given + AddressBook.maxLearned else { return nil }
    addresses.append(address)
    states.append(.unchecked)
    return addresses.count - 1
  }

  mutating func remember(_ members: KnownMembers) {
    (cluster, isRemembered) = (members.cluster, true)
    for address in members.addresses { add(address) }
  }

  /// Records the cluster ID that a node has named. Returns whether that is the client's cluster.
  mutating func identify(_ id: String, at index: Int) -> Bool {
    if id != cluster {
      // The given addresses decide which cluster is meant. But if both clusters have been seen running,
      // an address was reassigned. The client then keeps its members, even through an outage.
      let others = states.indices.filter { $0 != index }.map { states[$0] }
      let isReassigned = states[index] == .foreign || others.contains(where: \.isMember)
      let isStarting = isRemembered && states[index] == .unchecked
      let decides = index < given && (cluster.isEmpty || isStarting || !isReassigned)
      // A recovery keeps the second half of the ID, and raises the number in its first characters.
      let continues = id.dropFirst(13) == cluster.dropFirst(13) && id.prefix(5) > cluster.prefix(5)
      guard decides || continues && id.count == 26 && !others.contains(.healthy) else {
        warn(index, "is ignored, because it belongs to cluster \(id) instead of \(cluster)")
        states[index] = .foreign
        return false
      }
      if !cluster.isEmpty { warn(index, "now leads to cluster \(id), which replaces \(cluster)") }
      removeLearned(except: [addresses[index]])
      (cluster, configurationIndex) = (id, 0)
    }
    if index < given { isRemembered = false }
    if states[index] == .foreign { states[index] = .down }
    lastWarnings[index] = nil
    return true
  }

  /// Records a node's response to `GetEndpoints`.
  mutating func record(_ response: Endpoints, from index: Int) {
    guard identify(response.cluster, at: index) else { return }
    states[index] = response.healthy ? .healthy : .unhealthy
    guard response.configurationIndex >= configurationIndex else { return }
    let members = response.addresses.prefix(AddressBook.maxLearned).compactMap { Address($0) }
    // A node that is cut off may have an outdated list, or a change that will never be committed.
    if response.healthy {
      configurationIndex = response.configurationIndex
      removeLearned(except: members)
    }
    for address in members { add(address) }
  }

  /// Records that `GetEndpoints` has failed, or with `isProof` the request for the cluster's ID.
  mutating func record(_ code: Status.Code, from index: Int, isProof: Bool = false) {
    if isProof, code == .unimplemented || code == .unauthenticated {
      warn(index, "is ignored, because it cannot prove that it belongs to cluster \(cluster)")
    }
    let state: State =
      switch code {
      case .deadlineExceeded: .silent
      case .unauthenticated where states[index].isMember: .refusing
      default: .down
      }
    if states[index] != .foreign { states[index] = state }
  }

  private mutating func warn(_ index: Int, _ predicate: String) {
    let text = "the address \(addresses[index]) \(predicate.prefix(200))"
    if lastWarnings.updateValue(text, forKey: index) != text { onWarning?(text) }
  }

  private mutating func removeLearned(except members: [Address]) {
    for index in given..<addresses.count where !members.contains(addresses[index]) {
      states[index] = .vacant
    }
  }
}

extension Address {
  fileprivate var isLocal: Bool { isLoopback || host == "0.0.0.0" || host == "::" }
}
