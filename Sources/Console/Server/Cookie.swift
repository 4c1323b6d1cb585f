import Gateway
import HTTPTypes
import Units

/// The cookies of the console.
struct Cookie {
  /// Holds a token from SignIn. `Lax`, since a link from a pager must open signed in.
  /// Browsers take the prefix `__Host-` only for the path `/`.
  static let session = Cookie(
    name: Link.base == .root ? "__Host-carillon" : "__Secure-carillon", seconds: 12 * 3_600,
    flags: "; Secure")
  /// Carries a sentence across the redirect after an action. In the address, anybody could write one.
  static let notice = Cookie(name: "carillon-notice", seconds: 30, flags: "")
  static let module = Cookie(name: "carillon-module", seconds: 365 * 86_400, flags: "")

  let name: String
  let seconds: Int
  let flags: String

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

  /// Nil deletes it.
  func set(_ value: String?) -> HTTPField {
    let text = RequestTarget.encode((value ?? "").prefix(bytes: 600).utf8)
    let age = value == nil ? 0 : seconds
    let path = Link.base == .root ? "/" : Link.base.text
    return HTTPField(
      name: .setCookie,
      value: "\(name)=\(text); Max-Age=\(age); Path=\(path); HttpOnly; SameSite=Lax\(flags)")
  }
}
