internal import Units

/// One network namespace for each node, connected by a bridge, and the faults of the links between
/// them. Everything is inside the run's own namespaces, so the kernel removes it when the run ends.
///
/// nftables rules drop packets at the node that receives them. Packets to the clients are dropped
/// where they leave the node.
final class LabNetwork {
  /// One direction between two endpoints, each of which is a node index or `clients`.
  struct Link: Hashable, Comparable {
    var from: Int
    var to: Int

    static func < (left: Link, right: Link) -> Bool {
      (left.from, left.to) < (right.from, right.to)
    }
  }

  /// The index that represents the clients.
  static let clients = -1

  private let folder: String
  private let nodes: Int
  /// The file descriptors of the nodes' namespaces.
  private(set) var namespaces: [Int32] = []
  private var cuts: Set<Link> = []
  private var losses: [Link: Int] = [:]
  private var mtus: [Link: Int] = [:]
  private var rules: [Int: String] = [:]
  /// The dropped packets as of the last reading. `isCounting` is true if more may have been dropped
  /// since.
  private var counts: [Link: Int] = [:]
  private var isCounting = false

  static func host(_ index: Int) -> String {
    index == clients ? "10.77.0.254" : "10.77.0.\(index + 1)"
  }

  init(nodes: Int, folder: String) throws(LabError) {
    self.nodes = nodes
    self.folder = folder
    var batch = """
      link add lab0 type bridge
      link set lab0 up
      addr add \(LabNetwork.host(LabNetwork.clients))/24 dev lab0

      """
    for index in 0..<nodes {
      let name = "n\(index + 1)"
      try System.run(["ip", "netns", "add", name])
      batch += """
        link add lab\(name) type veth peer name eth0 netns \(name)
        link set lab\(name) master lab0 up

        """
    }
    try System.write(batch, to: "\(folder)/links")
    try System.run(["ip", "-batch", "\(folder)/links"])
    for index in 0..<nodes {
      let namespace = System.open("/run/netns/n\(index + 1)")
      guard namespace >= 0 else {
        throw LabError(
          .system, "cannot open the network namespace of n\(index + 1): \(System.lastError)")
      }
      namespaces.append(namespace)
      try System.write(
        "addr add \(LabNetwork.host(index))/24 dev eth0\nlink set eth0 up\nlink set lo up\n",
        to: "\(folder)/links")
      try System.run(["ip", "-batch", "\(folder)/links"], network: namespace)
    }
  }

  deinit { closeNamespaces() }

  private func closeNamespaces() {
    for namespace in namespaces { System.closeDescriptor(namespace) }
    namespaces = []
  }

  /// Removes everything, so that the next scenario of this run can use the same names.
  func remove() {
    closeNamespaces()
    for index in 0..<nodes {
      // Ignore errors, because some of these may already be gone.
      _ = try? System.run(["ip", "link", "del", "labn\(index + 1)"])
      _ = try? System.run(["ip", "netns", "del", "n\(index + 1)"])
    }
    _ = try? System.run(["ip", "link", "del", "lab0"])
  }

  /// - Parameter waits: whether more links will be cut at the same moment. If so, the rules are
  ///   applied together with those.
  func cut(_ links: [Link], waits: Bool = false) throws(LabError) {
    cuts.formUnion(links)
    if !waits { try apply() }
  }

  /// Heals these links, and leaves the others unchanged.
  func heal(_ links: [Link]) throws(LabError) {
    cuts.subtract(links)
    for link in links { (losses[link], mtus[link]) = (nil, nil) }
    try apply()
  }

  func lose(percent: Int, _ links: [Link]) throws(LabError) {
    for link in links { losses[link] = percent }
    try apply()
  }

  func dropPackets(above bytes: Int, _ links: [Link]) throws(LabError) {
    for link in links { mtus[link] = bytes }
    try apply()
  }

  func heal() throws(LabError) {
    cuts = []
    losses = [:]
    mtus = [:]
    try apply()
    // Read the counters now and not when the next fault begins, because reading takes longer than
    // applying a rule.
    if isCounting { try count() }
  }

  var isHealthy: Bool { cuts.isEmpty && losses.isEmpty && mtus.isEmpty }

  /// Returns the rules of one node's namespace, each with a counter of the packets that it drops.
  /// The counters outlive the rules, since flushing a table removes only its rules.
  private func ruleset(_ index: Int) -> String {
    var lines: [String] = []
    func add(_ link: Link, _ share: String) {
      if link.to == index {
        lines.append(
          "add rule inet lab into ip saddr \(LabNetwork.host(link.from)) \(share)counter name "
            + "\(LabNetwork.counter(link)) drop")
      }
      if link.from == index, link.to == LabNetwork.clients {
        lines.append(
          "add rule inet lab out ip daddr \(LabNetwork.host(link.to)) \(share)counter name "
            + "\(LabNetwork.counter(link)) drop")
      }
    }
    for link in cuts.sorted() { add(link, "") }
    for link in mtus.keys.sorted() { add(link, "meta length > \(mtus[link] ?? 0) ") }
    for link in losses.keys.sorted() {
      // nft does not accept a share of 100 out of 100, so a rule that drops everything has no
      // condition.
      let percent = losses[link] ?? 0
      add(link, percent < 100 ? "numgen random mod 100 < \(percent) " : "")
    }
    return lines.map { $0 + "\n" }.joined()
  }

  private static func counter(_ link: Link) -> String {
    link.to == clients
      ? "to_clients" : "from_\(link.from == clients ? "clients" : "n\(link.from + 1)")"
  }

  /// Returns the commands that create the table and its counters, which must precede a namespace's
  /// first rule.
  private func table() -> String {
    let links =
      [Link(from: 0, to: LabNetwork.clients), Link(from: LabNetwork.clients, to: 0)]
      + (0..<nodes).map { Link(from: $0, to: 0) }
    return """
      add table inet lab
      add chain inet lab into { type filter hook input priority 0; }
      add chain inet lab out { type filter hook output priority 0; }

      """ + links.map { "add counter inet lab \(LabNetwork.counter($0))\n" }.joined()
  }

  /// Applies the rules in each namespace where they have changed.
  private func apply() throws(LabError) {
    for index in 0..<nodes {
      let wanted = ruleset(index)
      guard rules[index, default: ""] != wanted else { continue }
      let made = rules[index] == nil ? table() : ""
      try System.write(made + "flush table inet lab\n" + wanted, to: "\(folder)/rules")
      try System.run(["nft", "-f", "\(folder)/rules"], network: namespaces[index])
      rules[index] = wanted
      isCounting = true
    }
  }

  /// Returns the number of packets that the rules of these links have dropped so far.
  func dropped(_ links: [Link]) throws(LabError) -> Int {
    if isCounting { try count() }
    return Set(links).reduce(0) { $0 + counts[$1, default: 0] }
  }

  /// Reads the counters of each namespace that ever had rules.
  private func count() throws(LabError) {
    for index in 0..<nodes where rules[index] != nil {
      let listing = try System.run(
        ["nft", "list", "counters", "table", "inet", "lab"], network: namespaces[index])
      let packets = LabNetwork.packets(listing)
      counts[Link(from: index, to: LabNetwork.clients)] = packets["to_clients"]
      for from in [LabNetwork.clients] + (0..<nodes) where from != index {
        let link = Link(from: from, to: index)
        counts[link] = packets[LabNetwork.counter(link)]
      }
    }
    isCounting = !isHealthy
  }

  /// Parses entries such as `counter NAME { packets 3 bytes 180 }`, which may span several lines.
  static func packets(_ listing: String) -> [String: Int] {
    let words = listing.split { $0 == " " || $0 == "\n" || $0 == "\t" }
    var found: [String: Int] = [:]
    var name = Substring()
    for (word, next) in zip(words, words.dropFirst()) {
      if word == "counter" { name = next }
      if word == "packets" { found[String(name)] = Int(next) }
    }
    return found
  }
}
