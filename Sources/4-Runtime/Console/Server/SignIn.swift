import Gateway
import HTTPTypes
import Messages
import Units

/// Exchanges a user's token for a session token that the browser stores.
enum SignIn {
  /// A button that signs the user in through an issuer.
  typealias Choice = (label: String, target: Link)

  static let tokenName = "_token"

  static let noMajority: HTTPProblem = {
    var failure = Failure(
      .unavailable, .notReady,
      "This node is stalled or cannot reach a quorum with a leader, which is required for signing in."
    )
    failure.hint =
      """
      Run 'clusterctl status' to see which nodes are down or impaired; it needs no quorum. Fix \
      those nodes and reload this page, or open the console on another node.
      """
    return HTTPProblem(.serviceUnavailable, failure)
  }()

  static func exchange(_ typed: String, _ access: NodeAccess) async throws -> AccessToken {
    let own: AccessToken
    do {
      own = try AccessToken(checking: typed.trimmed)
    } catch {
      throw Failure(.unauthenticated, .fieldInvalid, error.description)
    }
    var random = SystemRandomNumberGenerator()
    let made = AccessToken(using: &random)
    do {
      let _: Token = try await NodeCaller(access: access, token: own).write(
        Methods.AccessService.signIn, SignInRequest(secretHash: made.hash.bytes))
    } catch let problem as HTTPProblem
      where [.unavailable, .deadlineExceeded].contains(problem.failure.code)
    {
      throw noMajority
    }
    return made
  }

  /// Returns the page to open after signing in. It is always a URL within this console.
  static func next(_ input: Parameters) -> Link { next(input["next"]) }

  static func next(_ target: String) -> Link {
    guard let link = try? Link(target: target), !link.segments.starts(with: Link.signIn.segments)
    else {
      return .overview
    }
    return link
  }

  /// - Parameter kept: the fields of a form that was submitted after the session had expired.
  static func page(
    action: Link, _ choices: [Choice], kept: Parameters? = nil, problem: Failure? = nil
  ) -> Page {
    let why: HTML =
      kept == nil
      ? (choices.isEmpty
        ? "Enter your access token to continue." : "Use your account, or enter an access token.")
      : """
      Your session has expired, so nothing was changed. Sign in to return to the form with \
      your input.
      """
    let fields = kept?.pairs.filter { $0.name != tokenName } ?? []
    let form: HTML = """
      <form class="form slim" method="post" action="\(action)" \
      data-sign-in>\(Form.hidden(fields))<h1>Sign \
      in</h1><p>\(why)</p>\(problem.map(Form.alert))\(buttons(choices, keepsForm: kept != nil))\
      <input autocomplete="username" \
      value="carillon" hidden><div class="field"><label for="token">Token</label><input \
      id="token" name="\(tokenName)" type="password" autocomplete="current-password" \
      placeholder="cl_…" required\(if: choices.isEmpty, " autofocus")>\
      <p class="hint">Your token is exchanged for a \
      session that lasts 12 hours. You can also sign in by running <code>clusterctl \
      console</code>.</p></div><div class="actions">\
      <button\(if: choices.isEmpty, #" class="main""#)>Sign \
      in</button></div></form>
      """
    return Page("Sign in", refresh: 0, [form])
  }

  /// The user's input would not survive the visit to the provider, so that visit gets its own tab.
  private static func buttons(_ choices: [Choice], keepsForm: Bool) -> HTML {
    guard !choices.isEmpty else { return "" }
    let target: HTML = keepsForm ? #" target="_blank""# : ""
    let links = choices.map { choice -> HTML in
      #"<a class="button main" href="\#(choice.target)"\#(target)>\#(choice.label)</a>"#
    }
    let back: HTML = """
      <p>Signing in opens a new tab. Afterwards, come back to this one.</p>\
      <p><button formnovalidate>Return to the form</button></p>
      """
    return #"<div class="actions">\#(links)</div>\#(if: keepsForm, back)"#
  }
}

extension Link {
  /// Adds the page to open after signing in.
  func leading(to next: Link) -> Link { with("next", next == .overview ? "" : next.text) }
}
