internal import Messages
internal import Units

/// The format of `host apply` and `host export`.
enum HostFile {
  private static let ownerKeys = ["teams", "shared"]

  static func text(_ path: String) throws(Problem) -> Bytes {
    guard let text = try JSONFile.text(path, limit: JobFile.maxBytes) else {
      throw Problem("cannot read \(path): no such file", status: .missing)
    }
    return text
  }

  static func hosts(in text: Bytes, file: String) throws(Problem) -> [AddHostRequest] {
    var (hosts, names) = ([AddHostRequest](), Set<String>())
    for document in try FileObject.documents(file: file, text: text, noun: "host") {
      let list = document.json.objectMembers?.count == 1 ? document["hosts"] ?? document : document
      guard list.json.elements != nil else {
        throw document.problem(
          "expected only the list 'hosts'", hint: "see 'clusterctl host export'")
      }
      for entry in try list.elements() {
        var connection: HostConnection = try entry.values(
          of: MessageType(HostConnection.self), besides: ["name", "labels"] + ownerKeys
        ).message()
        guard let name = try entry["name"]?.scalar() else { throw entry.problem("name is missing") }
        guard names.insert(name).inserted else { throw entry.problem("'\(name)' is listed twice") }
        if connection.launcher.isEmpty { connection.launcher = "ssh" }
        connection.workerSelector = HostSelector.text([connection.workerSelector])
        var host = AddHostRequest(host: name, connection: connection)
        for label in try entry["labels"]?.members() ?? [] {
          host.labels.append(Label(label.key, try label.scalar()))
        }
        if ownerKeys.contains(where: { entry[$0] != nil }) {
          let others = try entry.members().map(\.key).filter { !ownerKeys.contains($0) }
          var owners: HostOwners = try entry.values(
            of: MessageType(HostOwners.self), besides: others
          )
          .message()
          owners.teams = Set(owners.teams).sorted()
          host.owners = owners
        }
        hosts.append(host)
      }
    }
    return hosts
  }

  static func entry(_ host: AddHostRequest) -> JSON {
    let labels = host.labels.map { JSON.Member($0.key, .string($0.value)) }
    let connection = host.connection.flatMap { try? JSON(parsing: $0.json).objectMembers } ?? []
    let teams: [String] = host.owners?.teams ?? []
    var all =
      [JSON.Member("name", .string(host.host)), .init("labels", .object(labels))] + connection
    all.append(JSON.Member("teams", .array(teams.map { JSON.string($0) })))
    if host.owners?.shared == true { all.append(JSON.Member("shared", .bool(true))) }
    return .object(all.filter { ![.string(""), .object([]), .array([])].contains($0.value) })
  }

  /// Describes each difference, such as `options.port: 22 -> 2222`.
  static func changes(from old: AddHostRequest?, to new: AddHostRequest) -> [String] {
    func values(_ host: AddHostRequest) -> [String: String] {
      (entry(host).objectMembers ?? []).dropFirst().reduce(into: [:]) { values, field in
        values[field.key] =
          field.value.text ?? field.value.elements?.compactMap(\.text).joined(separator: ", ")
        if field.value == .bool(true) { values[field.key] = "true" }
        for pair in field.value.objectMembers ?? [] {
          values["\(field.key).\(pair.key)"] = pair.value.text
        }
      }
    }
    var new = new
    new.owners = new.owners ?? old?.owners
    let (before, after) = (old.map(values) ?? [:], values(new))
    return Set(before.keys).union(after.keys).sorted().filter { before[$0] != after[$0] }.map {
      key in
      "\(key): \(before[key].map { "\($0) -> " } ?? "")\(after[key] ?? "(removed)")"
    }
  }
}
