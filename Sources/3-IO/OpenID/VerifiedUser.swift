package import Messages
package import Units

/// The user that a verified token names.
package struct VerifiedUser: Sendable {
  package let issuer: Issuer
  package let principal: String
  /// The user's email address or name, or an empty string. It grants nothing, because many providers let
  /// users choose it.
  package let displayName: String
  /// The principals of the user's groups. Groups whose names no binding can have are omitted.
  package let groups: [String]
  /// When the token was issued, or the epoch if it does not say.
  package let issued: Instant
  var userInfoProblem: String?
  private let groupsClaim: String
  private let claims: JSON

  init(_ token: SignedToken, of issuer: Issuer) throws(Failure) {
    let subject = token.claims["sub"]?.text ?? ""
    guard let user = ExternalPrincipal(.user, issuer: issuer.name, name: subject) else {
      throw .rejected(
        "the token's subject must be 1 to \(ExternalPrincipal.maxNameBytes) printable ASCII characters"
      )
    }
    (self.issuer, principal, claims) = (issuer, user.text, token.claims)
    issued = Instant(seconds: Int64(min(max(try token.seconds("iat") ?? 0, 0), 1e12)))
    // GitHub and GitLab name the person who started a pipeline in the last two claims.
    let names = ["email", "preferred_username", "name", "actor", "user_login"]
    displayName = names.compactMap { token.claims[$0]?.text?.printable }.first { !$0.isEmpty } ?? ""
    groupsClaim = issuer.groupsClaim.isEmpty ? "groups" : issuer.groupsClaim
    groups = token.values(of: groupsClaim).compactMap {
      ExternalPrincipal(.group, issuer: issuer.name, name: $0)?.text
    }
  }

  /// Returns whether `groups` is the provider's answer. A missing claim proves nothing, because
  /// the groups may be in the userinfo response.
  /// - Parameter isFresh: whether the token is from the code flow, which also reads the userinfo.
  package func statesGroups(isFresh: Bool) -> Bool {
    !groups.isEmpty || claims[groupsClaim] != nil || isFresh && userInfoProblem == nil
  }

  /// The failure for a user without a binding. It shows what the provider sent, and what to grant.
  package var missingBinding: Failure {
    let who = displayName.isEmpty ? "'\(principal)'" : "'\(displayName)' ('\(principal)')"
    // An admin will paste the command into a shell, and the user may have chosen the name.
    let holder = (groups.count == 1 ? groups[0] : principal).shellQuoted
    return Failure(
      .permissionDenied, .permissionDenied,
      "\(who) has no role in this cluster, because no binding names this user\(groupsClause)",
      hint: "ask an admin to grant a role, for example: clusterctl access grant \(holder) viewer")
  }

  private var groupsClause: String {
    func listed(_ names: [String]) -> String {
      names.prefix(20).map(\.quoted).joined(separator: ", ").prefix(bytes: 1_200)
        + (names.count > 20 ? " and \(names.count - 20) more" : "")
    }
    guard groups.isEmpty else { return " or any of the user's groups: \(listed(groups))" }
    if let userInfoProblem { return ", and the groups could not be read: \(userInfoProblem)" }
    if claims["_claim_names"]?[groupsClaim] != nil || claims["hasgroups"] != nil {
      return """
        , and the provider left out the groups because the user is in too many; configure it to send only \
        the groups that are assigned to this application
        """
    }
    let names: [String] = if case .object(let members) = claims { members.map(\.key) } else { [] }
    return
      ", and the token has no groups in the claim \(groupsClaim.quoted); its claims are \(listed(names))"
  }
}
