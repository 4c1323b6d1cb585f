import Client
import Gateway
import HTTPTypes
import Messages
import Units

/// Exchanges a person's token for one that the browser keeps.
enum SignIn {
  static let tokenName = "_token"

  static let noMajority: HTTPProblem = {
    var failure = Failure(
      .unavailable, .notReady,
      "This node reaches no majority of the cluster, and signing in needs one.")
    failure.hint =
      "'clusterctl status' shows which nodes are down, also without a majority. Start them and load "
      + "this page again, or open the console of another node."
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

  /// Where to go afterwards. Whatever the text is, the result is an address of this console.
  static func next(_ input: Parameters) -> Link {
    guard let link = try? Link(target: input["next"]), link.segments != Link.signIn.segments else {
      return .overview
    }
    return link
  }

  /// - Parameter kept: the fields of a form that was sent after the session had ended.
  static func page(action: Link, kept: Parameters? = nil, problem: Failure? = nil) -> Page {
    let why: HTML =
      kept == nil
      ? "This cluster asks who you are."
      : "Your session has ended, so nothing was done. Sign in, and the form comes back as you filled it."
    let fields = kept?.pairs.filter { $0.name != tokenName } ?? []
    let form: HTML = """
      <form class="form slim" method="post" action="\(action)" data-sign-in>\(Form.hidden(fields))\
      <h1>Sign in</h1><p>\(why)</p>\(problem.map(Form.alert))\
      <input autocomplete="username" value="carillon" hidden>\
      <div class="field"><label for="token">Token</label><input id="token" name="\(tokenName)" \
      type="password" autocomplete="current-password" placeholder="cl_…" required autofocus>\
      <p class="hint">The browser keeps another token instead, for twelve hours. \
      <code>clusterctl console</code> opens this page signed in.</p></div>\
      <div class="actions"><button class="main">Sign in</button></div></form>
      """
    return Page("Sign in", refresh: 0, [form])
  }
}
