internal import ArgumentParser
internal import GRPC
internal import Messages
internal import Units

/// A token that a command draws. The cluster gets only its hash, so a repeated request is the same
/// request, and no answer that is lost had a secret.
struct NewToken {
  let token: AccessToken
  var hash: Bytes { token.hash.bytes }

  init() {
    var generator = SystemRandomNumberGenerator()
    token = AccessToken(using: &generator)
  }

  static func lifetime(days: Int?) throws(Problem) -> TimeSpan? {
    guard let days else { return nil }
    guard (1...3_660).contains(days) else {
      throw Problem("--days \(days) is not possible", hint: "from 1 to 3660", status: .usage)
    }
    return .hours(24 * Int64(days))
  }

  /// Makes the call. If its outcome is unknown, the error has the token, which may be the only way in.
  func send<Answer>(_ call: () async throws -> Answer) async throws -> Answer {
    do {
      return try await call()
    } catch var problem as Problem where problem.mayHaveTakenEffect {
      problem.hint =
        "this may yet take effect, and then the token is \(token.secret): try it with "
        + "'clusterctl access whoami'"
      throw problem
    }
  }

  /// For a write after which the caller's own credentials may be worth nothing. If the answer to one
  /// attempt is lost, the next is refused, and only the new token can ask again.
  func sendAsItsHolder<Answer: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, _ cluster: Cluster,
    _ global: GlobalOptions
  ) async throws -> Answer {
    try await send {
      do {
        return try await cluster.write(method, request)
      } catch let refusal as Problem where refusal.status == .notPermitted {
        var options = cluster.options
        options.token = token
        do {
          return try await Cluster.connect(global, cluster.context, options).write(method, request)
        } catch let problem as Problem where problem.status == .notPermitted {
          throw refusal
        }
      }
    }
  }

  /// With `-o name` it prints the token alone, for a file.
  func print(_ response: CreateTokenResponse, as format: OutputFormat, text: [String]) {
    var response = response
    response.secret = token.secret
    Printer(format: format).object(response, name: token.secret) { text }
  }

  func lines(_ made: Token?) -> [String] {
    ["token for \(made?.principal ?? ""), shown once: \(token.secret)"]
      + (made?.expireTime.map { ["it ends on \(AccessText.date($0))"] } ?? [])
  }
}

extension Problem {
  /// Whether a write failed without a verdict of the cluster.
  var mayHaveTakenEffect: Bool {
    [.noLeader, .unavailable, .software].contains(status) && !code.hasPrefix("UNIMPLEMENTED")
  }
}
