internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import Sealing
internal import StateMachine
internal import Units

extension Node {
  /// Decrypts a secret for the node's own use, regardless of the modules that it is restricted to.
  func openSecret(named name: String) throws(Failure) -> Bytes {
    try open(readMachine { $0.sealedSecret(named: name) }, named: name)
  }

  func open(_ sealed: SealedValue?, named name: String) throws(Failure) -> Bytes {
    guard let sealed else { throw Refusal.notFound(.secret, name: name).clientFailure }
    do { return try keyRing.open(sealed, named: name) } catch {
      throw .keyProblem("\(options.name) cannot decrypt secret '\(name)': \(error)")
    }
  }

  /// - Parameter id: the key to use, or nil for the last key in the file.
  func sealingKey(_ id: KeyID?) throws(Failure) -> SecretKey {
    do { return try keyRing.key(id) } catch {
      throw .keyProblem("\(options.name) cannot encrypt secrets: \(error)")
    }
  }

  /// Describes what would fail if this node became the leader. It is nil if nothing would, or if
  /// neither the node nor the cluster uses secrets.
  var keyWarning: String? {
    let needed = readMachine { $0.secretKeys.map(\.id) } ?? []
    guard options.keyFile != nil && !options.ownsKeyFile || !needed.isEmpty else { return nil }
    do {
      _ = try keyRing.key(needed.first { !keyRing.ids.contains($0) })
      return nil
    } catch {
      return "\(options.name) cannot decrypt secrets: \(error)".withoutNUL
    }
  }

  /// Returns warnings about secrets that a job or hook refers to but would not receive.
  func warnings(aboutSecrets names: [String], module: String, isJob: Bool) -> [Warning] {
    Set(names).sorted().compactMap { name in
      readMachine { $0.refusal(ofSecret: name, module: module, isJob: isJob) }.map {
        Warning(
          .secretUnavailable, about: name,
          message: "\(isJob ? "runs of this job" : "calls to this hook") will fail: \($0.sentence)")
      }
    }
  }

  func warnings(aboutSecretsIn root: JSON) -> [Warning] {
    guard let parts = root["capabilities"] else { return [] }
    func items(of list: JSON?) -> [JSON] { if case .array(let items)? = list { items } else { [] } }
    let lists: [JSON?] = [
      parts["jobs"]?["handlers"], parts["events"]?["listeners"], parts["routes"],
    ]
    return lists.flatMap(items).flatMap { item -> [Warning] in
      let signing = item["secret"]?.text
      let secrets = ([item] + items(of: item["steps"])).flatMap { items(of: $0["secrets"]) }
      let names = secrets.compactMap { $0["name"]?.text ?? $0.text }
      let user = (item["name"] ?? item["handler"])?.text ?? ""
      return warnings(
        aboutSecrets: signing.map { [$0] } ?? names, module: root["name"]?.text ?? "",
        isJob: signing == nil
      )
      .map { $0.prefixed(with: user) }
    }
  }
}

extension Failure {
  static func keyProblem(_ sentence: String) -> Failure {
    Failure(.failedPrecondition, .secretUnknown, sentence)
  }
}
