internal import Messages
internal import Node
internal import Sealing
internal import StateMachine
internal import Units

extension Node {
  /// For the node's own use, whatever modules the secret is for.
  func openSecret(named name: String) throws(Failure) -> Bytes {
    try open(readMachine { $0.sealedSecret(named: name) }, named: name)
  }

  func open(_ sealed: SealedValue?, named name: String) throws(Failure) -> Bytes {
    guard let sealed else { throw Refusal.notFound(.secret, name: name).clientFailure }
    do { return try keyRing.open(sealed, named: name) } catch {
      throw .keyProblem("\(options.name) cannot open the secret '\(name)': \(error)")
    }
  }

  /// - Parameter id: nil for the last key of the file.
  func sealingKey(_ id: KeyID?) throws(Failure) -> SecretKey {
    do { return try keyRing.key(id) } catch {
      throw .keyProblem("\(options.name) cannot seal secrets: \(error)")
    }
  }

  /// What would fail if this node led; nil if nothing, or if neither it nor the cluster uses secrets.
  var keyWarning: String? {
    let needed = readMachine { $0.secretKeys.map(\.id) } ?? []
    guard options.keyFile != nil || !needed.isEmpty else { return nil }
    do {
      _ = try keyRing.key(needed.first { !keyRing.ids.contains($0) })
      return nil
    } catch {
      return "\(options.name) cannot open secrets: \(error)".withoutNUL
    }
  }

  /// About the secrets that a job or a hook names and would not get.
  func warnings(aboutSecrets names: [String], module: String, isJob: Bool) -> [Warning] {
    Set(names).sorted().compactMap { name in
      readMachine { $0.refusal(ofSecret: name, module: module, isJob: isJob) }.map {
        Warning(
          .secretUnavailable, about: name,
          message: "its \(isJob ? "attempts" : "calls") will fail: \($0.sentence)")
      }
    }
  }

  func warnings(aboutSecretsIn manifest: Bytes) -> [Warning] {
    guard let root = try? JSON(parsing: manifest), let parts = root["capabilities"] else {
      return []
    }
    func items(of list: JSON?) -> [JSON] { if case .array(let items)? = list { items } else { [] } }
    let lists: [JSON?] = [
      parts["jobs"]?["handlers"], parts["events"]?["listeners"], parts["routes"],
    ]
    return lists.flatMap(items).flatMap { item -> [Warning] in
      let signing = item["secret"]?.text
      let names = items(of: item["secrets"]).compactMap { $0["name"]?.text ?? $0.text }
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
