public import Messages
import Units

/// Shows and finds the users of issuers by their email addresses.
extension AccessTable {
  /// Whether the principal has the form of a user, and its issuer exists.
  func isUser(_ principal: String) -> Bool {
    ExternalPrincipal(principal)?.kind == .user && issuerURL(of: principal) != nil
  }

  /// Returns one principal for each person who has the address.
  public func people(withAddress address: String) -> [String] {
    people(withAddresses: [address])[address.lowercased()] ?? []
  }

  /// The keys of the result are in lower case, and each lists at most ten people.
  private func people(withAddresses addresses: [String]) -> [String: [String]] {
    let lengths = Set(addresses.map(\.utf8.count)).subtracting([0])
    var found: [String: [String]] = [:]
    for address in addresses { found[address.lowercased()] = [] }
    for user in identities.all where lengths.contains(user.displayName.utf8.count) {
      let key = user.displayName.lowercased()
      guard let known = found[key], known.count < 10 else { continue }
      if !known.contains(where: { isSamePerson($0, user.name) }) { found[key]?.append(user.name) }
    }
    return found
  }

  /// Users may be able to choose their names, so a name stands alone only if it is a plain address that
  /// nobody else has. The result must not be stored.
  public func shownNames(of principals: [String]) -> [String] {
    let names = principals.map(displayName)
    guard names.contains(where: { !$0.isEmpty }) else { return principals }
    let holders = people(withAddresses: names)
    return zip(principals, names).map { principal, name in
      if name.isEmpty { return principal }
      let isAddress = name.contains("@") && name.utf8.allSatisfy { (0x21...0x7E).contains($0) }
      return isAddress && holders[name.lowercased()]?.count == 1 ? name : "\(name) (\(principal))"
    }
  }

  /// A caller who can read no records that name people learns only its own address.
  public func shownNames(of principals: [String], to caller: String) -> [String] {
    let seesPeople = rights(of: caller).has(.viewer) || rights(of: caller).isRunner
    return zip(principals, shownNames(of: principals)).map { seesPeople || $0 == caller ? $1 : $0 }
  }

  public func shownName(of principal: String) -> String { shownNames(of: [principal])[0] }

  public func person(_ principal: String) -> Person {
    let user = identity(of: principal)
    return Person(
      principal: principal, displayName: user?.displayName ?? "", groups: user?.groups ?? [],
      bindings: describeBindings(of: principal), signInTime: user?.signInTime,
      locked: isLocked(principal))
  }

  public func listPeople(_ request: ListPeopleRequest) throws(Failure) -> ListPeopleResponse {
    let page = try Page(
      of: "people", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["principal", "display_name", .init("locked", .flag)])
    var all = identities.all.map { (id: $0.id, name: $0.name) }
    for one in revocations.all where one.state == .locked && identity(of: one.name) == nil {
      all.append((one.id, one.name))
    }
    all.sort { $0.id < $1.id }
    func value(_ name: String, _ field: String) -> Filter.Value {
      if field == "locked" { return .flag(isLocked(name)) }
      return .text(field == "principal" ? name : displayName(of: name))
    }
    let selected = page.select(
      all, key: { $0.id.rawValue }, { person($0.name) }, { value($0.name, $1) })
    return ListPeopleResponse(people: selected.messages, nextPageToken: selected.token)
  }
}
