internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// The methods that show people, or find them by their email addresses.
extension AccessService {
  func registerPeople(into router: inout Router) {
    typealias Method = Methods.AccessService
    context.registerWrite(&router, Method.setLockOut) { (call) throws(Failure) in
      var request = try SetLockOutRequest(decoding: call.request)
      request.principal = try principal(toLock: request.principal)
      return Command(
        try context.header(.setLockOut, call, Method.setLockOut), body: request.encoded())
    }
    registerCurrent(&router, Method.listPeople) { (call) throws(Failure) in
      let list = try node.access.listPeople(ListPeopleRequest(decoding: call.request))
      call.respond(list.encoded(), at: node.appliedPosition)
    }
    registerCurrent(&router, Method.getDisplayNames) { (call) throws(Failure) in
      let principals = try GetDisplayNamesRequest(decoding: call.request).principals
      guard principals.count <= 1_000 else {
        throw Refusal.tooMany("principals", count: principals.count, maximum: 1_000).clientFailure
      }
      let caller = call.requester.principal.name
      let names = DisplayNames(names: node.access.shownNames(of: principals, to: caller))
      call.respond(names.encoded(), at: node.appliedPosition)
    }
  }

  /// An address that nobody has signed in with is locked out under a name of its own.
  private func principal(toLock text: String) throws(Failure) -> String {
    let (name, address) = (try principal(named: text), AccessTable.principal(ofAddress: text))
    if node.access.person(address).locked { return address }
    if node.access.person(name).locked { return name }
    try refuseAddress(name, "principal")
    let isNew = name.contains("@") && ExternalPrincipal(name) == nil && !name.hasPrefix("address:")
    return isNew ? address : name
  }

  /// Returns the principal of the person with an email address. Other text is returned unchanged.
  func principal(named text: String) throws(Failure) -> String {
    try AccessService.refuseSecret(text)
    guard text.contains("@"), ExternalPrincipal(text) == nil else { return text }
    let found = node.access.people(withAddress: text)
    guard found.count > 1 else { return found.first ?? text }
    throw .field(
      "principal", .fieldInvalid,
      "several people have the address '\(text)': use '\(found.joined(separator: "' or '"))'")
  }

  /// Rejects a known address in the place of a subject. It is not resolved, because a user who chooses
  /// a colleague's address must not receive that colleague's role.
  func refuseAddress(_ text: String?, _ field: String) throws(Failure) {
    guard let text, text.contains("@"), node.access.person(text).signInTime == nil else { return }
    let user = ExternalPrincipal(text)
    let found = node.access.people(withAddress: user?.name ?? text).filter {
      user == nil || user?.kind == .user && ExternalPrincipal($0)?.issuer == user?.issuer
    }
    guard !found.isEmpty else { return }
    throw .field(
      field, .fieldInvalid,
      """
      '\(user?.name ?? text)' is an email address, but users are identified by their subjects: use \
      '\(found.joined(separator: "' or '"))'
      """)
  }
}

extension Refusal {
  /// Returns `sentence` with the person's address in the place of the principal.
  func sentence(namingPeopleIn access: @autoclosure () -> AccessTable) -> String {
    let principal =
      switch self {
      case .denied(let denial): denial.principal
      case .approval(let refusal): refusal.principal
      default: ""
      }
    guard principal.hasPrefix("user:") else { return sentence }
    return sentence.replacing(principal, with: access().shownName(of: principal))
  }
}
