internal import Definitions
internal import StateMachine

extension Refusal.SignInRule {
  var sentence: String {
    switch self {
    case .accessOff: "access control is off, so there is no need to sign in"
    case .noCredential:
      "signing in requires a token, or a client certificate that an admin has granted access to"
    case .credentialEnded: "this credential has expired or been revoked: sign in with a valid one"
    case .ticketUsed: "this sign-in ticket has already been used: create a new one"
    case .ticketForTicket: "a ticket cannot be used to create another ticket: omit 'ticket'"
    case .noSignIn:
      """
      only a token that was created by signing in can sign out: an admin can revoke other \
      tokens with 'clusterctl access revoke'
      """
    case .issuerChanged: "the issuer or your roles changed while you were signing in: sign in again"
    case .lastingToken:
      """
      tokens cannot be created or rotated through single sign-on, because they would outlast your \
      account: sign in with an admin's token instead
      """
    case .unboundIssuer:
      """
      an issuer needs a client ID for people (--client), or an audience and a bound claim for programs \
      (as in --audience carillon --claim repository=example/jobs)
      """
    case .lockedOut: "this account is locked out: ask an admin to run 'clusterctl access unlock'"
    case .issuedBeforeRevocation:
      """
      this ID token was issued before your access was revoked or reduced: sign out of the provider or \
      the proxy, and sign in again
      """
    case .loginEnded:
      "this code has expired or has already been used: run 'clusterctl login --browser' again"
    case .groupsMissing:
      """
      this ID token does not list your groups, so your personal tokens would lose their roles: use \
      'clusterctl login --browser', or ask the provider for a token with the groups claim
      """
    case .noMachineTicket:
      """
      this ticket belongs to another cluster, was revoked, or has enrolled a machine that is gone: \
      create a new one with join-command
      """
    case .machineTicketUsed:
      "another machine has already used this ticket: create a new one with join-command"
    case .machineTicketExpired: "this ticket has expired: create a new one with join-command"
    case .keyOfMember:
      "this is the key of a member: remove the node with 'clusterctl member remove', which revokes it"
    case .tooManyLogins: "too many logins were confirmed recently: try again in ten minutes"
    case .notRotatable:
      "a sign-in cannot be rotated: rotate the token that was used to sign in instead"
    }
  }
}
