import Definitions
public import Messages
public import StateMachine
import Units

/// Shows and finds the users of issuers by their email addresses.
extension AccessTable {
  /// Returns one principal for each person who has the address.
  public func people(withAddress address: String) -> [String] {
    people(withAddresses: [address])[address.lowercased()] ?? []
  }

  /// A caller who can read no records that name people learns only its own address.
  public func shownNames(of principals: [String], to caller: String) -> [String] {
    let seesPeople = rights(of: caller).has(.viewer) || rights(of: caller).isRunner
    return zip(principals, shownNames(of: principals)).map { seesPeople || $0 == caller ? $1 : $0 }
  }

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
