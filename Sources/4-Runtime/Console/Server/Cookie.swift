import Gateway
import HTTPTypes
import Units

/// The cookies of the console.
struct Cookie {
  /// Holds the token from SignIn. It is `Lax`, so that a link in an alert opens with the user
  /// signed in. Browsers accept the prefix `__Host-` only for the path `/`.
  static let session = Cookie(
    name: Link.base == .root ? "__Host-carillon" : "__Secure-carillon", seconds: 12 * 3_600,
    flags: "; Secure")
  /// Identifies the user whose token a proxy last forwarded for this browser.
  static let proxyUser = Cookie(
    name: session.name + "-proxy", seconds: 365 * 86_400, flags: "; Secure")
  /// Carries a confirmation across the redirect after an action. A query parameter would let any
  /// link forge the message.
  static let notice = Cookie(name: "carillon-notice", seconds: 30, flags: "")
  static let module = Cookie(name: "carillon-module", seconds: 365 * 86_400, flags: "")

  let name: String
  let seconds: Int
  let flags: String

  /// Holds a `CodeFlow` while the browser is at the provider. Each tab has its own.
  static func codeFlow(_ state: some StringProtocol) -> Cookie {
    Cookie(name: "\(session.name)-sign-in-\(state.prefix(8))", seconds: 30 * 60, flags: "; Secure")
  }

  /// Returns the cookies of unfinished flows, which browsers send oldest first.
  static func codeFlows(in headers: HTTPFields) -> [Cookie] {
    let prefix = codeFlow("").name
    return headers[values: .cookie].flatMap { $0.split { $0 == ";" || $0 == " " } }
      .filter { $0.hasPrefix(prefix) }.map { codeFlow($0.dropFirst(prefix.count)) }
  }

  func value(in headers: HTTPFields) -> String? {
    for header in headers[values: .cookie] {
      for pair in header.split(separator: ";") {
        let pair = pair.drop { $0 == " " }
        guard pair.hasPrefix(name + "=") else { continue }
        return (try? RequestTarget.parameters(Bytes(pair.utf8)[...]))?.first?.value
      }
    }
    return nil
  }

  /// Returns the header that sets the cookie. Nil deletes the cookie.
  func set(_ value: String?) -> HTTPField {
    let text = PercentCoding.encode((value ?? "").prefix(bytes: 600).utf8)
    let age = value == nil ? 0 : seconds
    let path = Link.base == .root ? "/" : Link.base.text
    return HTTPField(
      name: .setCookie,
      value: "\(name)=\(text); Max-Age=\(age); Path=\(path); HttpOnly; SameSite=Lax\(flags)")
  }
}
