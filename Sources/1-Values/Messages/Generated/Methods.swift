// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

/// All methods, grouped by service, such as `Methods.ExecutionService.enqueue`.
public enum Methods {
  /// `carillon.internal.v1.PeerService`
  public enum PeerService {
    public static let name = "carillon.internal.v1.PeerService"

    /// Carries messages from one node to another. There is one stream in each direction, which stays open
    /// as long as the connection.
    public static let replicate = Method(
      path: "/carillon.internal.v1.PeerService/Replicate", role: .unspecified,
      isClientStreaming: true, isServerStreaming: true,
      request: "carillon.internal.v1.PeerMessage", response: "carillon.internal.v1.PeerAcknowledgement", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))
    /// Transfers a snapshot. It has its own stream, so that a snapshot never delays a heartbeat.
    public static let sendSnapshot = Method(
      path: "/carillon.internal.v1.PeerService/SendSnapshot", role: .unspecified,
      isClientStreaming: true, isServerStreaming: true,
      request: "carillon.internal.v1.SnapshotChunk", response: "carillon.internal.v1.SnapshotProgress", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))
    /// Asks to join the cluster, or asks which cluster a node belongs to.
    public static let join = Method(
      path: "/carillon.internal.v1.PeerService/Join", role: .unspecified,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.internal.v1.JoinRequest", response: "carillon.internal.v1.JoinResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))
    /// Asks the leader to append a command that originates on the calling node.
    public static let propose = Method(
      path: "/carillon.internal.v1.PeerService/Propose", role: .unspecified,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.internal.v1.ProposeRequest", response: "carillon.internal.v1.ProposeResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))
    /// Exchanges the cluster's private keys between the leader and another member.
    public static let shareKeys = Method(
      path: "/carillon.internal.v1.PeerService/ShareKeys", role: .unspecified,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.internal.v1.ShareKeysRequest", response: "carillon.internal.v1.ShareKeysResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))
    /// Carries pulses, which show that a node is alive while its event loop is busy. The stream has its own
    /// connection, and the same handshake as Replicate. It is only opened to a node that has accepted a
    /// Replicate stream with the header `carillon-pulses`.
    public static let sendPulses = Method(
      path: "/carillon.internal.v1.PeerService/SendPulses", role: .unspecified,
      isClientStreaming: true, isServerStreaming: true,
      request: "carillon.internal.v1.PulseMessage", response: "carillon.internal.v1.PeerAcknowledgement", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))

    public static let all: [Method] = [replicate, sendSnapshot, join, propose, shareKeys, sendPulses]
  }

  /// `carillon.v1.AccessService`
  public enum AccessService {
    public static let name = "carillon.v1.AccessService"

    /// Creates a token for a principal, or registers the subject of a client certificate.
    public static let createToken = Method(
      path: "/carillon.v1.AccessService/CreateToken", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateTokenRequest", response: "carillon.v1.CreateTokenResponse", routes: [HTTPRoute(.post, "/api/v1/tokens", body: "*")],
      since: 0, requestRules: MessageRules(36), responseRules: MessageRules(37))
    /// Redeems a machine's ticket for a certificate, or renews the certificate of an enrolled worker. The
    /// call needs no other credentials, because a certificate is useless without its private key.
    public static let enrol = Method(
      path: "/carillon.v1.AccessService/Enrol", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.EnrolRequest", response: "carillon.v1.EnrolResponse", routes: [HTTPRoute(.post, "/api/v1/access:enrol", body: "*")],
      since: 13, requestRules: MessageRules(32), responseRules: MessageRules(33))
    /// Replaces the cluster's own certificate authority (CA) with a new one, or imports the key of the outside CA
    /// that it uses. The nodes then sign all certificates themselves.
    public static let replaceAuthority = Method(
      path: "/carillon.v1.AccessService/ReplaceAuthority", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReplaceAuthorityRequest", response: "carillon.v1.ReplaceAuthorityResponse", routes: [HTTPRoute(.post, "/api/v1/access:replaceAuthority", body: "*")],
      since: 13, requestRules: MessageRules(34), responseRules: MessageRules(35))
    /// Lists tokens. Their secrets are never returned.
    public static let listTokens = Method(
      path: "/carillon.v1.AccessService/ListTokens", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListTokensRequest", response: "carillon.v1.ListTokensResponse", routes: [HTTPRoute(.get, "/api/v1/tokens", body: "")],
      since: nil, requestRules: MessageRules(38), responseRules: MessageRules(39))
    /// Replaces a token's secret. The old secret remains valid during an overlap.
    public static let rotateToken = Method(
      path: "/carillon.v1.AccessService/RotateToken", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RotateTokenRequest", response: "carillon.v1.CreateTokenResponse", routes: [HTTPRoute(.post, "/api/v1/tokens/{token}:rotate", body: "*")],
      since: 0, requestRules: MessageRules(40), responseRules: MessageRules(37))
    /// Revokes one token, or all credentials and bindings of a principal.
    public static let revokeToken = Method(
      path: "/carillon.v1.AccessService/RevokeToken", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RevokeTokenRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/tokens:revoke", body: "*")],
      since: 0, requestRules: MessageRules(41), responseRules: MessageRules(0))
    /// Grants a role to a principal.
    public static let createBinding = Method(
      path: "/carillon.v1.AccessService/CreateBinding", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateBindingRequest", response: "carillon.v1.Binding", routes: [HTTPRoute(.post, "/api/v1/bindings", body: "binding")],
      since: 0, requestRules: MessageRules(44), responseRules: MessageRules(42))
    /// Lists role bindings.
    public static let listBindings = Method(
      path: "/carillon.v1.AccessService/ListBindings", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListBindingsRequest", response: "carillon.v1.ListBindingsResponse", routes: [HTTPRoute(.get, "/api/v1/bindings", body: "")],
      since: nil, requestRules: MessageRules(45), responseRules: MessageRules(46))
    /// Deletes a role binding.
    public static let deleteBinding = Method(
      path: "/carillon.v1.AccessService/DeleteBinding", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteBindingRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/bindings/{binding}", body: "")],
      since: 0, requestRules: MessageRules(47), responseRules: MessageRules(0))
    /// Returns the caller's principal and roles.
    public static let whoAmI = Method(
      path: "/carillon.v1.AccessService/WhoAmI", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.WhoAmIRequest", response: "carillon.v1.WhoAmIResponse", routes: [HTTPRoute(.get, "/api/v1/access:whoAmI", body: "")],
      since: nil, requestRules: MessageRules(67), responseRules: MessageRules(68))
    /// Creates a short-lived token for the caller's own principal, so that a browser does not have to
    /// store the caller's token. The new token expires after twelve hours, and no later than the token
    /// that created it.
    public static let signIn = Method(
      path: "/carillon.v1.AccessService/SignIn", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SignInRequest", response: "carillon.v1.Token", routes: [HTTPRoute(.post, "/api/v1/access:signIn", body: "*")],
      since: 0, requestRules: MessageRules(48), responseRules: MessageRules(30))
    /// Revokes the caller's token, which must have been created by SignIn or ExchangeToken.
    public static let signOut = Method(
      path: "/carillon.v1.AccessService/SignOut", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SignOutRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/access:signOut", body: "*")],
      since: 0, requestRules: MessageRules(49), responseRules: MessageRules(0))
    /// Lists audit events.
    public static let listAuditEvents = Method(
      path: "/carillon.v1.AccessService/ListAuditEvents", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListAuditEventsRequest", response: "carillon.v1.ListAuditEventsResponse", routes: [HTTPRoute(.get, "/api/v1/auditEvents", body: "")],
      since: nil, requestRules: MessageRules(79), responseRules: MessageRules(80))
    /// Turns access control on, and creates an admin with a token in the same atomic change.
    public static let enableAccess = Method(
      path: "/carillon.v1.AccessService/EnableAccess", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.EnableAccessRequest", response: "carillon.v1.AccessStatus", routes: [HTTPRoute(.post, "/api/v1/access:enable", body: "*")],
      since: 0, requestRules: MessageRules(69), responseRules: MessageRules(71))
    /// Turns access control off. Tokens, bindings and audit events are kept.
    public static let disableAccess = Method(
      path: "/carillon.v1.AccessService/DisableAccess", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DisableAccessRequest", response: "carillon.v1.AccessStatus", routes: [HTTPRoute(.post, "/api/v1/access:disable", body: "*")],
      since: 0, requestRules: MessageRules(70), responseRules: MessageRules(71))
    /// Checks whether access control permits a call. It also works while access control is off.
    public static let checkAccess = Method(
      path: "/carillon.v1.AccessService/CheckAccess", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CheckAccessRequest", response: "carillon.v1.CheckAccessResponse", routes: [HTTPRoute(.get, "/api/v1/access:check", body: "")],
      since: nil, requestRules: MessageRules(72), responseRules: MessageRules(73))
    /// Lists the callers and workers that would be rejected if access control were turned on.
    public static let getAccessReport = Method(
      path: "/carillon.v1.AccessService/GetAccessReport", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetAccessReportRequest", response: "carillon.v1.AccessReport", routes: [HTTPRoute(.get, "/api/v1/access:report", body: "")],
      since: nil, requestRules: MessageRules(74), responseRules: MessageRules(75))
    /// Registers an OpenID Connect provider whose tokens the cluster trusts.
    public static let createIssuer = Method(
      path: "/carillon.v1.AccessService/CreateIssuer", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateIssuerRequest", response: "carillon.v1.Issuer", routes: [HTTPRoute(.post, "/api/v1/issuers", body: "issuer")],
      since: 0, requestRules: MessageRules(51), responseRules: MessageRules(50))
    /// Returns an issuer.
    public static let getIssuer = Method(
      path: "/carillon.v1.AccessService/GetIssuer", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetIssuerRequest", response: "carillon.v1.Issuer", routes: [HTTPRoute(.get, "/api/v1/issuers/{issuer}", body: "")],
      since: nil, requestRules: MessageRules(52), responseRules: MessageRules(50))
    /// Lists issuers.
    public static let listIssuers = Method(
      path: "/carillon.v1.AccessService/ListIssuers", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListIssuersRequest", response: "carillon.v1.ListIssuersResponse", routes: [HTTPRoute(.get, "/api/v1/issuers", body: "")],
      since: nil, requestRules: MessageRules(53), responseRules: MessageRules(54))
    /// Changes an issuer. A change of `url`, `client_id`, `audience`, `bound_claims` or `groups_claim` ends
    /// the issuer's sign-ins.
    public static let updateIssuer = Method(
      path: "/carillon.v1.AccessService/UpdateIssuer", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateIssuerRequest", response: "carillon.v1.Issuer", routes: [HTTPRoute(.put, "/api/v1/issuers/{issuer.name}", body: "issuer"), HTTPRoute(.patch, "/api/v1/issuers/{issuer.name}", body: "issuer")],
      since: 0, requestRules: MessageRules(55), responseRules: MessageRules(50))
    /// Deletes an issuer, together with its sign-ins and the bindings of its users and groups.
    public static let deleteIssuer = Method(
      path: "/carillon.v1.AccessService/DeleteIssuer", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteIssuerRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/issuers/{issuer}", body: "")],
      since: 0, requestRules: MessageRules(56), responseRules: MessageRules(0))
    /// Returns the issuers through which a browser can sign in. The call needs no credentials.
    public static let getSignInOptions = Method(
      path: "/carillon.v1.AccessService/GetSignInOptions", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetSignInOptionsRequest", response: "carillon.v1.SignInOptions", routes: [HTTPRoute(.get, "/api/v1/access:signInOptions", body: "")],
      since: nil, requestRules: MessageRules(57), responseRules: MessageRules(58))
    /// Creates a short-lived token for the user that an issuer's signed token or authorization code
    /// identifies. The call needs no other credentials. It fails with PERMISSION_DENIED if no binding names
    /// the user or one of the user's groups.
    public static let exchangeToken = Method(
      path: "/carillon.v1.AccessService/ExchangeToken", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ExchangeTokenRequest", response: "carillon.v1.Token", routes: [HTTPRoute(.post, "/api/v1/access:exchangeToken", body: "*")],
      since: 0, requestRules: MessageRules(66), responseRules: MessageRules(30))
    /// Locks a principal out, or lets it in again. A lock-out revokes the principal's tokens and sign-ins,
    /// and suspends its roles.
    public static let setLockOut = Method(
      path: "/carillon.v1.AccessService/SetLockOut", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SetLockOutRequest", response: "carillon.v1.Person", routes: [HTTPRoute(.post, "/api/v1/access:setLockOut", body: "*")],
      since: 0, requestRules: MessageRules(61), responseRules: MessageRules(60))
    /// Lists the users who have signed in through an issuer, and the principals that are locked out.
    public static let listPeople = Method(
      path: "/carillon.v1.AccessService/ListPeople", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListPeopleRequest", response: "carillon.v1.ListPeopleResponse", routes: [HTTPRoute(.get, "/api/v1/people", body: "")],
      since: nil, requestRules: MessageRules(62), responseRules: MessageRules(63))
    /// Returns the names to show for principals, such as the creators of executions.
    public static let getDisplayNames = Method(
      path: "/carillon.v1.AccessService/GetDisplayNames", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetDisplayNamesRequest", response: "carillon.v1.DisplayNames", routes: [HTTPRoute(.get, "/api/v1/access:displayNames", body: "")],
      since: nil, requestRules: MessageRules(64), responseRules: MessageRules(65))
    /// Creates a team with its module, its queue and its members' roles. If the module exists, the team is
    /// given the queues, pools, events, secrets and jobs that the module's jobs already use.
    public static let createTeam = Method(
      path: "/carillon.v1.AccessService/CreateTeam", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateTeamRequest", response: "carillon.v1.Team", routes: [HTTPRoute(.post, "/api/v1/teams", body: "team")],
      since: 0, requestRules: MessageRules(84), responseRules: MessageRules(81))
    /// Returns a team, with everything that its jobs can use.
    public static let getTeam = Method(
      path: "/carillon.v1.AccessService/GetTeam", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetTeamRequest", response: "carillon.v1.Team", routes: [HTTPRoute(.get, "/api/v1/teams/{team}", body: "")],
      since: nil, requestRules: MessageRules(85), responseRules: MessageRules(81))
    /// Lists the teams that the caller may see.
    public static let listTeams = Method(
      path: "/carillon.v1.AccessService/ListTeams", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListTeamsRequest", response: "carillon.v1.ListTeamsResponse", routes: [HTTPRoute(.get, "/api/v1/teams", body: "")],
      since: nil, requestRules: MessageRules(86), responseRules: MessageRules(87))
    /// Changes a team's members, or what it has been given.
    public static let updateTeam = Method(
      path: "/carillon.v1.AccessService/UpdateTeam", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateTeamRequest", response: "carillon.v1.Team", routes: [HTTPRoute(.put, "/api/v1/teams/{team.name}", body: "team"), HTTPRoute(.patch, "/api/v1/teams/{team.name}", body: "team")],
      since: 0, requestRules: MessageRules(88), responseRules: MessageRules(81))
    /// Deletes a team that has no jobs, together with its bindings. Its hosts no longer belong to it.
    public static let deleteTeam = Method(
      path: "/carillon.v1.AccessService/DeleteTeam", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteTeamRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/teams/{team}", body: "")],
      since: 0, requestRules: MessageRules(89), responseRules: MessageRules(0))
    /// Records how the sync of a team's job files ended, so that the team can read its errors. The team's
    /// syncers may call it too.
    public static let recordSync = Method(
      path: "/carillon.v1.AccessService/RecordSync", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RecordSyncRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/teams/{team}:recordSync", body: "*")],
      since: 0, requestRules: MessageRules(90), responseRules: MessageRules(0))

    public static let all: [Method] = [createToken, enrol, replaceAuthority, listTokens, rotateToken, revokeToken, createBinding, listBindings, deleteBinding, whoAmI, signIn, signOut, listAuditEvents, enableAccess, disableAccess, checkAccess, getAccessReport, createIssuer, getIssuer, listIssuers, updateIssuer, deleteIssuer, getSignInOptions, exchangeToken, setLockOut, listPeople, getDisplayNames, createTeam, getTeam, listTeams, updateTeam, deleteTeam, recordSync]
  }

  /// `carillon.v1.OperationService`
  public enum OperationService {
    public static let name = "carillon.v1.OperationService"

    /// Returns an operation.
    public static let getOperation = Method(
      path: "/carillon.v1.OperationService/GetOperation", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetOperationRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.get, "/api/v1/operations/{operation}", body: "")],
      since: nil, requestRules: MessageRules(93), responseRules: MessageRules(91))
    /// Lists the running operations and the last 1,000 that have ended.
    public static let listOperations = Method(
      path: "/carillon.v1.OperationService/ListOperations", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListOperationsRequest", response: "carillon.v1.ListOperationsResponse", routes: [HTTPRoute(.get, "/api/v1/operations", body: "")],
      since: nil, requestRules: MessageRules(94), responseRules: MessageRules(95))
    /// Stops an operation. The work that it has already done is not undone.
    public static let cancelOperation = Method(
      path: "/carillon.v1.OperationService/CancelOperation", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CancelOperationRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/operations/{operation}:cancel", body: "*")],
      since: 0, requestRules: MessageRules(96), responseRules: MessageRules(91))
    /// Waits until an operation has ended, and returns it. At the call's deadline, it returns the
    /// operation in its current state.
    public static let waitOperation = Method(
      path: "/carillon.v1.OperationService/WaitOperation", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.WaitOperationRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.get, "/api/v1/operations/{operation}:wait", body: "")],
      since: nil, requestRules: MessageRules(97), responseRules: MessageRules(91))

    public static let all: [Method] = [getOperation, listOperations, cancelOperation, waitOperation]
  }

  /// `carillon.v1.ScheduleService`
  public enum ScheduleService {
    public static let name = "carillon.v1.ScheduleService"

    /// Creates a schedule for a job.
    public static let createSchedule = Method(
      path: "/carillon.v1.ScheduleService/CreateSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateScheduleRequest", response: "carillon.v1.Schedule", routes: [HTTPRoute(.post, "/api/v1/schedules", body: "schedule")],
      since: 0, requestRules: MessageRules(101), responseRules: MessageRules(98))
    /// Returns a schedule.
    public static let getSchedule = Method(
      path: "/carillon.v1.ScheduleService/GetSchedule", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetScheduleRequest", response: "carillon.v1.Schedule", routes: [HTTPRoute(.get, "/api/v1/schedules/{schedule=**}", body: "")],
      since: nil, requestRules: MessageRules(102), responseRules: MessageRules(98))
    /// Lists schedules.
    public static let listSchedules = Method(
      path: "/carillon.v1.ScheduleService/ListSchedules", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListSchedulesRequest", response: "carillon.v1.ListSchedulesResponse", routes: [HTTPRoute(.get, "/api/v1/schedules", body: "")],
      since: nil, requestRules: MessageRules(103), responseRules: MessageRules(104))
    /// Updates a schedule. A schedule cannot be renamed or moved to another job.
    public static let updateSchedule = Method(
      path: "/carillon.v1.ScheduleService/UpdateSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateScheduleRequest", response: "carillon.v1.Schedule", routes: [HTTPRoute(.put, "/api/v1/schedules/{schedule.name=**}", body: "schedule"), HTTPRoute(.patch, "/api/v1/schedules/{schedule.name=**}", body: "schedule")],
      since: 0, requestRules: MessageRules(105), responseRules: MessageRules(98))
    /// Deletes a schedule, with the states of its times.
    public static let deleteSchedule = Method(
      path: "/carillon.v1.ScheduleService/DeleteSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteScheduleRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/schedules/{schedule=**}", body: "")],
      since: 0, requestRules: MessageRules(106), responseRules: MessageRules(0))
    /// Pauses a schedule. It starts no runs until it resumes.
    public static let pauseSchedule = Method(
      path: "/carillon.v1.ScheduleService/PauseSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PauseScheduleRequest", response: "carillon.v1.Schedule", routes: [HTTPRoute(.post, "/api/v1/schedules/{schedule=**}:pause", body: "*")],
      since: 0, requestRules: MessageRules(107), responseRules: MessageRules(98))
    /// Resumes a paused schedule. The times during the pause do not run. With the catch-up policy EACH, they
    /// are owed.
    public static let resumeSchedule = Method(
      path: "/carillon.v1.ScheduleService/ResumeSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ResumeScheduleRequest", response: "carillon.v1.Schedule", routes: [HTTPRoute(.post, "/api/v1/schedules/{schedule=**}:resume", body: "*")],
      since: 0, requestRules: MessageRules(108), responseRules: MessageRules(98))
    /// Runs a schedule's job now, even during a pause. If the request has no payload and the schedule owes
    /// its latest time, the run is for that time, unless it is a failed flow.
    public static let triggerSchedule = Method(
      path: "/carillon.v1.ScheduleService/TriggerSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.TriggerScheduleRequest", response: "carillon.v1.TriggerScheduleResponse", routes: [HTTPRoute(.post, "/api/v1/schedules/{schedule=**}:trigger", body: "*")],
      since: 0, requestRules: MessageRules(109), responseRules: MessageRules(110))
    /// Skips upcoming scheduled runs, or withdraws such a request.
    public static let skipDueTimes = Method(
      path: "/carillon.v1.ScheduleService/SkipDueTimes", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SkipDueTimesRequest", response: "carillon.v1.Schedule", routes: [HTTPRoute(.post, "/api/v1/schedules/{schedule=**}:skip", body: "*")],
      since: 0, requestRules: MessageRules(111), responseRules: MessageRules(98))
    /// Lists the upcoming runs of all schedules, with the usual duration of each.
    public static let forecast = Method(
      path: "/carillon.v1.ScheduleService/Forecast", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ForecastRequest", response: "carillon.v1.ForecastResponse", routes: [HTTPRoute(.get, "/api/v1/schedules:forecast", body: "")],
      since: nil, requestRules: MessageRules(112), responseRules: MessageRules(113))
    /// Starts an operation that runs the job for each time in a past range that is not done. It continues a
    /// failed run like a requeue.
    public static let backfillSchedule = Method(
      path: "/carillon.v1.ScheduleService/BackfillSchedule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.BackfillScheduleRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/schedules/{schedule=**}:backfill", body: "*")],
      since: 0, requestRules: MessageRules(115), responseRules: MessageRules(91))
    /// Describes a schedule in plain words, and lists its next scheduled times.
    public static let previewSchedule = Method(
      path: "/carillon.v1.ScheduleService/PreviewSchedule", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PreviewScheduleRequest", response: "carillon.v1.PreviewScheduleResponse", routes: [HTTPRoute(.post, "/api/v1/schedules:preview", body: "*")],
      since: nil, requestRules: MessageRules(116), responseRules: MessageRules(117))
    /// Lists a schedule's skipped and missed runs as time ranges, newest first.
    public static let listSkips = Method(
      path: "/carillon.v1.ScheduleService/ListSkips", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListSkipsRequest", response: "carillon.v1.ListSkipsResponse", routes: [HTTPRoute(.get, "/api/v1/skips", body: "")],
      since: nil, requestRules: MessageRules(120), responseRules: MessageRules(121))
    /// Lists the states of a schedule's times as ranges, newest first.
    public static let listScheduledTimes = Method(
      path: "/carillon.v1.ScheduleService/ListScheduledTimes", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListScheduledTimesRequest", response: "carillon.v1.ListScheduledTimesResponse", routes: [HTTPRoute(.get, "/api/v1/scheduled-times", body: "")],
      since: nil, requestRules: MessageRules(123), responseRules: MessageRules(124))
    /// Dismisses the failed and missed times in a range, together with their dead letters.
    public static let dismissScheduledTimes = Method(
      path: "/carillon.v1.ScheduleService/DismissScheduledTimes", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DismissScheduledTimesRequest", response: "carillon.v1.DismissScheduledTimesResponse", routes: [HTTPRoute(.post, "/api/v1/schedules/{schedule=**}:dismiss", body: "*")],
      since: 13, requestRules: MessageRules(126), responseRules: MessageRules(127))
    /// Creates a calendar.
    public static let createCalendar = Method(
      path: "/carillon.v1.ScheduleService/CreateCalendar", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateCalendarRequest", response: "carillon.v1.Calendar", routes: [HTTPRoute(.post, "/api/v1/calendars", body: "calendar")],
      since: 0, requestRules: MessageRules(129), responseRules: MessageRules(128))
    /// Returns a calendar.
    public static let getCalendar = Method(
      path: "/carillon.v1.ScheduleService/GetCalendar", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetCalendarRequest", response: "carillon.v1.Calendar", routes: [HTTPRoute(.get, "/api/v1/calendars/{calendar}", body: "")],
      since: nil, requestRules: MessageRules(130), responseRules: MessageRules(128))
    /// Lists calendars.
    public static let listCalendars = Method(
      path: "/carillon.v1.ScheduleService/ListCalendars", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListCalendarsRequest", response: "carillon.v1.ListCalendarsResponse", routes: [HTTPRoute(.get, "/api/v1/calendars", body: "")],
      since: nil, requestRules: MessageRules(131), responseRules: MessageRules(132))
    /// Updates a calendar. The change applies immediately to the schedules that use it.
    public static let updateCalendar = Method(
      path: "/carillon.v1.ScheduleService/UpdateCalendar", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateCalendarRequest", response: "carillon.v1.Calendar", routes: [HTTPRoute(.put, "/api/v1/calendars/{calendar.name}", body: "calendar")],
      since: 0, requestRules: MessageRules(133), responseRules: MessageRules(128))
    /// Deletes a calendar. The call fails while a schedule uses the calendar.
    public static let deleteCalendar = Method(
      path: "/carillon.v1.ScheduleService/DeleteCalendar", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteCalendarRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/calendars/{calendar}", body: "")],
      since: 0, requestRules: MessageRules(134), responseRules: MessageRules(0))

    public static let all: [Method] = [createSchedule, getSchedule, listSchedules, updateSchedule, deleteSchedule, pauseSchedule, resumeSchedule, triggerSchedule, skipDueTimes, forecast, backfillSchedule, previewSchedule, listSkips, listScheduledTimes, dismissScheduledTimes, createCalendar, getCalendar, listCalendars, updateCalendar, deleteCalendar]
  }

  /// `carillon.v1.ExecutionService`
  public enum ExecutionService {
    public static let name = "carillon.v1.ExecutionService"

    /// Creates an execution of a job.
    public static let enqueue = Method(
      path: "/carillon.v1.ExecutionService/Enqueue", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.EnqueueRequest", response: "carillon.v1.EnqueueResponse", routes: [HTTPRoute(.post, "/api/v1/executions", body: "*")],
      since: 0, requestRules: MessageRules(143), responseRules: MessageRules(144))
    /// Creates up to 10,000 executions. Either all of them are accepted, or none.
    public static let enqueueBatch = Method(
      path: "/carillon.v1.ExecutionService/EnqueueBatch", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.EnqueueBatchRequest", response: "carillon.v1.EnqueueBatchResponse", routes: [HTTPRoute(.post, "/api/v1/executions:batch", body: "*")],
      since: 0, requestRules: MessageRules(145), responseRules: MessageRules(146))
    /// Returns an execution.
    public static let getExecution = Method(
      path: "/carillon.v1.ExecutionService/GetExecution", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetExecutionRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}", body: "")],
      since: nil, requestRules: MessageRules(147), responseRules: MessageRules(135))
    /// Lists executions.
    public static let listExecutions = Method(
      path: "/carillon.v1.ExecutionService/ListExecutions", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListExecutionsRequest", response: "carillon.v1.ListExecutionsResponse", routes: [HTTPRoute(.get, "/api/v1/executions", body: ""), HTTPRoute(.get, "/api/v1/jobs/{job}/executions", body: "")],
      since: nil, requestRules: MessageRules(148), responseRules: MessageRules(149))
    /// Waits until an execution has ended, and returns it. At the call's deadline, it returns the
    /// execution in its current state.
    public static let awaitExecution = Method(
      path: "/carillon.v1.ExecutionService/AwaitExecution", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AwaitExecutionRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}:await", body: "")],
      since: nil, requestRules: MessageRules(150), responseRules: MessageRules(135))
    /// Cancels an execution. A waiting execution ends immediately. A running one receives SIGTERM, and
    /// SIGKILL after its grace period. A flow with cleanup steps ends when they have ended.
    public static let cancelExecution = Method(
      path: "/carillon.v1.ExecutionService/CancelExecution", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CancelExecutionRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.post, "/api/v1/executions/{execution}:cancel", body: "*")],
      since: 0, requestRules: MessageRules(151), responseRules: MessageRules(135))
    /// Ends the running attempt as LOST without waiting for its worker, and invalidates its lease. The
    /// process may still be running. The execution then continues as it would after any lost attempt.
    public static let abandonExecution = Method(
      path: "/carillon.v1.ExecutionService/AbandonExecution", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AbandonExecutionRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.post, "/api/v1/executions/{execution}:abandon", body: "*")],
      since: 0, requestRules: MessageRules(152), responseRules: MessageRules(135))
    /// Deletes an execution that has ended, and those of its ended parts that the caller may delete.
    public static let deleteExecution = Method(
      path: "/carillon.v1.ExecutionService/DeleteExecution", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteExecutionRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/executions/{execution}", body: "")],
      since: 0, requestRules: MessageRules(153), responseRules: MessageRules(0))
    /// Runs ended executions again, as new executions. With a filter, the work is done by an operation.
    public static let requeueExecutions = Method(
      path: "/carillon.v1.ExecutionService/RequeueExecutions", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RequeueExecutionsRequest", response: "carillon.v1.RequeueExecutionsResponse", routes: [HTTPRoute(.post, "/api/v1/executions:requeue", body: "*")],
      since: 0, requestRules: MessageRules(154), responseRules: MessageRules(157))
    /// Starts an operation that removes executions from the list of dead letters. The executions remain
    /// until retention deletes them.
    public static let discardExecutions = Method(
      path: "/carillon.v1.ExecutionService/DiscardExecutions", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DiscardExecutionsRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/executions:discard", body: "*")],
      since: 0, requestRules: MessageRules(159), responseRules: MessageRules(91))
    /// Starts an operation that cancels the selected executions.
    public static let cancelExecutions = Method(
      path: "/carillon.v1.ExecutionService/CancelExecutions", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CancelExecutionsRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/executions:cancel", body: "*")],
      since: 0, requestRules: MessageRules(160), responseRules: MessageRules(91))
    /// Returns the log lines of an attempt.
    public static let listLogs = Method(
      path: "/carillon.v1.ExecutionService/ListLogs", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListLogsRequest", response: "carillon.v1.ListLogsResponse", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}/logs", body: "")],
      since: nil, requestRules: MessageRules(162), responseRules: MessageRules(163))
    /// Searches the logs of one run, or of a job's recent runs, for a text. A call reads a limited amount,
    /// and its response says where it stopped.
    public static let searchLogs = Method(
      path: "/carillon.v1.ExecutionService/SearchLogs", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SearchLogsRequest", response: "carillon.v1.SearchLogsResponse", routes: [HTTPRoute(.get, "/api/v1/logs:search", body: "")],
      since: nil, requestRules: MessageRules(164), responseRules: MessageRules(165))
    /// Streams an execution's state changes, progress and log lines. The stream can resume from a position
    /// without a gap.
    public static let followExecution = Method(
      path: "/carillon.v1.ExecutionService/FollowExecution", role: .viewer,
      isClientStreaming: false, isServerStreaming: true,
      request: "carillon.v1.FollowExecutionRequest", response: "carillon.v1.FollowExecutionResponse", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}:follow", body: "")],
      since: nil, requestRules: MessageRules(167), responseRules: MessageRules(168))
    /// Returns the number of executions that ended in each minute of the last 24 hours, by outcome.
    public static let listOutcomes = Method(
      path: "/carillon.v1.ExecutionService/ListOutcomes", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListOutcomesRequest", response: "carillon.v1.ListOutcomesResponse", routes: [HTTPRoute(.get, "/api/v1/outcomes", body: "")],
      since: nil, requestRules: MessageRules(169), responseRules: MessageRules(170))
    /// Returns the tree of steps, hosts and children below an execution.
    public static let getFlow = Method(
      path: "/carillon.v1.ExecutionService/GetFlow", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetFlowRequest", response: "carillon.v1.GetFlowResponse", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}/flow", body: "")],
      since: nil, requestRules: MessageRules(172), responseRules: MessageRules(174))
    /// Approves an execution that is waiting for approval.
    public static let approveExecution = Method(
      path: "/carillon.v1.ExecutionService/ApproveExecution", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ApproveExecutionRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.post, "/api/v1/executions/{execution}:approve", body: "*")],
      since: 0, requestRules: MessageRules(175), responseRules: MessageRules(135))
    /// Rejects an execution that is waiting for approval. The execution ends as CANCELLED, with the reason
    /// REFUSED.
    public static let refuseExecution = Method(
      path: "/carillon.v1.ExecutionService/RefuseExecution", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RefuseExecutionRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.post, "/api/v1/executions/{execution}:refuse", body: "*")],
      since: 0, requestRules: MessageRules(176), responseRules: MessageRules(135))
    /// Returns what a live execution will run and where, which is what an approval covers.
    public static let getRunPlan = Method(
      path: "/carillon.v1.ExecutionService/GetRunPlan", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetRunPlanRequest", response: "carillon.v1.RunPlan", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}/plan", body: "")],
      since: nil, requestRules: MessageRules(177), responseRules: MessageRules(179))
    /// Returns what a request would run and where, without creating anything.
    public static let previewRun = Method(
      path: "/carillon.v1.ExecutionService/PreviewRun", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PreviewRunRequest", response: "carillon.v1.RunPlan", routes: [HTTPRoute(.post, "/api/v1/executions:preview", body: "*")],
      since: nil, requestRules: MessageRules(178), responseRules: MessageRules(179))
    /// Runs a one-off command without a job of its own. It requires the right to create command jobs.
    public static let runCommand = Method(
      path: "/carillon.v1.ExecutionService/RunCommand", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RunCommandRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.post, "/api/v1/executions:runCommand", body: "*")],
      since: 0, requestRules: MessageRules(183), responseRules: MessageRules(135))
    /// Returns what changed between the last success of an execution's job and the execution.
    public static let getExecutionChanges = Method(
      path: "/carillon.v1.ExecutionService/GetExecutionChanges", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetExecutionChangesRequest", response: "carillon.v1.ExecutionChanges", routes: [HTTPRoute(.get, "/api/v1/executions/{execution}/changes", body: "")],
      since: nil, requestRules: MessageRules(184), responseRules: MessageRules(185))

    public static let all: [Method] = [enqueue, enqueueBatch, getExecution, listExecutions, awaitExecution, cancelExecution, abandonExecution, deleteExecution, requeueExecutions, discardExecutions, cancelExecutions, listLogs, searchLogs, followExecution, listOutcomes, getFlow, approveExecution, refuseExecution, getRunPlan, previewRun, runCommand, getExecutionChanges]
  }

  /// `carillon.v1.WorkerService`
  public enum WorkerService {
    public static let name = "carillon.v1.WorkerService"

    /// Runs a worker's session over one bidirectional stream. The first request is a `Hello`, and the
    /// cluster sends each lease as soon as it grants it.
    public static let work = Method(
      path: "/carillon.v1.WorkerService/Work", role: .worker,
      isClientStreaming: true, isServerStreaming: true,
      request: "carillon.v1.WorkRequest", response: "carillon.v1.WorkResponse", routes: [HTTPRoute(.post, "/api/v1/sessions:work", body: "*")],
      since: 0, requestRules: MessageRules(209), responseRules: MessageRules(213))
    /// Opens a session for a worker, or resumes an existing one.
    public static let openSession = Method(
      path: "/carillon.v1.WorkerService/OpenSession", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.OpenSessionRequest", response: "carillon.v1.OpenSessionResponse", routes: [HTTPRoute(.post, "/api/v1/sessions", body: "hello")],
      since: 0, requestRules: MessageRules(219), responseRules: MessageRules(220))
    /// Renews a session, and returns pending cancellations. Call it at least every third of the session's
    /// `ttl`.
    public static let keepAlive = Method(
      path: "/carillon.v1.WorkerService/KeepAlive", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.KeepAliveRequest", response: "carillon.v1.KeepAliveResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:keepAlive", body: "*")],
      since: nil, requestRules: MessageRules(221), responseRules: MessageRules(222))
    /// Waits for work. This long poll returns as soon as there is a lease, or without one when the wait is
    /// over.
    public static let leaseExecutions = Method(
      path: "/carillon.v1.WorkerService/LeaseExecutions", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.LeaseExecutionsRequest", response: "carillon.v1.LeaseExecutionsResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:lease", body: "*")],
      since: nil, requestRules: MessageRules(223), responseRules: MessageRules(224))
    /// Postpones the deadline of a running attempt.
    public static let extendLease = Method(
      path: "/carillon.v1.WorkerService/ExtendLease", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ExtendLeaseRequest", response: "carillon.v1.ExtendLeaseResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:extend", body: "*")],
      since: 0, requestRules: MessageRules(225), responseRules: MessageRules(226))
    /// Reports that an attempt succeeded.
    public static let completeExecution = Method(
      path: "/carillon.v1.WorkerService/CompleteExecution", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CompleteExecutionRequest", response: "carillon.v1.CompleteExecutionResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:complete", body: "*")],
      since: 0, requestRules: MessageRules(227), responseRules: MessageRules(228))
    /// Reports that an attempt did not succeed.
    public static let failExecution = Method(
      path: "/carillon.v1.WorkerService/FailExecution", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.FailExecutionRequest", response: "carillon.v1.FailExecutionResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:fail", body: "*")],
      since: 0, requestRules: MessageRules(229), responseRules: MessageRules(230))
    /// Appends a chunk of lines to an attempt's log.
    public static let appendLogs = Method(
      path: "/carillon.v1.WorkerService/AppendLogs", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AppendLogsRequest", response: "carillon.v1.AppendLogsResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:appendLogs", body: "*")],
      since: 0, requestRules: MessageRules(231), responseRules: MessageRules(232))
    /// Reports the progress of a running attempt.
    public static let reportProgress = Method(
      path: "/carillon.v1.WorkerService/ReportProgress", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReportProgressRequest", response: "carillon.v1.ReportProgressResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:reportProgress", body: "*")],
      since: 0, requestRules: MessageRules(233), responseRules: MessageRules(234))
    /// Lists the results of children and steps that did not fit into a lease. Only the holder of the lease
    /// may call it.
    public static let listChildResults = Method(
      path: "/carillon.v1.WorkerService/ListChildResults", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListChildResultsRequest", response: "carillon.v1.ListChildResultsResponse", routes: [HTTPRoute(.get, "/api/v1/sessions/{session}/childResults", body: "")],
      since: nil, requestRules: MessageRules(199), responseRules: MessageRules(200))
    /// Returns which runs still need their workspaces, so that a worker can remove the others.
    public static let checkWorkspaces = Method(
      path: "/carillon.v1.WorkerService/CheckWorkspaces", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CheckWorkspacesRequest", response: "carillon.v1.CheckWorkspacesResponse", routes: [HTTPRoute(.get, "/api/v1/sessions/{session}/workspaces", body: "")],
      since: nil, requestRules: MessageRules(194), responseRules: MessageRules(195))
    /// Closes a session, and returns all its leases to the cluster.
    public static let closeSession = Method(
      path: "/carillon.v1.WorkerService/CloseSession", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CloseSessionRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:close", body: "*")],
      since: 0, requestRules: MessageRules(235), responseRules: MessageRules(0))
    /// Reports the start or the end of a run of a watched job. It needs no session, and a repeated report
    /// changes nothing. If the job is no longer watched, a run that started since makes it unhealthy.
    public static let reportRun = Method(
      path: "/carillon.v1.WorkerService/ReportRun", role: .reporter,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReportRunRequest", response: "carillon.v1.ReportRunResponse", routes: [HTTPRoute(.post, "/api/v1/jobs/{job}:report", body: "*")],
      since: 0, requestRules: MessageRules(243), responseRules: MessageRules(244))
    /// Lists the workers that have a session.
    public static let listWorkers = Method(
      path: "/carillon.v1.WorkerService/ListWorkers", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListWorkersRequest", response: "carillon.v1.ListWorkersResponse", routes: [HTTPRoute(.get, "/api/v1/workers", body: "")],
      since: nil, requestRules: MessageRules(238), responseRules: MessageRules(239))
    /// Returns a worker.
    public static let getWorker = Method(
      path: "/carillon.v1.WorkerService/GetWorker", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetWorkerRequest", response: "carillon.v1.Worker", routes: [HTTPRoute(.get, "/api/v1/workers/{worker}", body: "")],
      since: nil, requestRules: MessageRules(240), responseRules: MessageRules(237))
    /// Drains a worker, so that it finishes its running attempts and receives no new ones. It can also
    /// undo a drain.
    public static let drainWorker = Method(
      path: "/carillon.v1.WorkerService/DrainWorker", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DrainWorkerRequest", response: "carillon.v1.Worker", routes: [HTTPRoute(.post, "/api/v1/workers/{worker}:drain", body: "*")],
      since: 0, requestRules: MessageRules(241), responseRules: MessageRules(237))

    public static let all: [Method] = [work, openSession, keepAlive, leaseExecutions, extendLease, completeExecution, failExecution, appendLogs, reportProgress, listChildResults, checkWorkspaces, closeSession, reportRun, listWorkers, getWorker, drainWorker]
  }

  /// `carillon.v1.QueueService`
  public enum QueueService {
    public static let name = "carillon.v1.QueueService"

    /// Returns a queue.
    public static let getQueue = Method(
      path: "/carillon.v1.QueueService/GetQueue", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetQueueRequest", response: "carillon.v1.Queue", routes: [HTTPRoute(.get, "/api/v1/queues/{queue}", body: "")],
      since: nil, requestRules: MessageRules(248), responseRules: MessageRules(245))
    /// Lists queues.
    public static let listQueues = Method(
      path: "/carillon.v1.QueueService/ListQueues", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListQueuesRequest", response: "carillon.v1.ListQueuesResponse", routes: [HTTPRoute(.get, "/api/v1/queues", body: "")],
      since: nil, requestRules: MessageRules(249), responseRules: MessageRules(250))
    /// Updates a queue, or creates it if it does not exist.
    public static let updateQueue = Method(
      path: "/carillon.v1.QueueService/UpdateQueue", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateQueueRequest", response: "carillon.v1.Queue", routes: [HTTPRoute(.put, "/api/v1/queues/{queue.name}", body: "queue"), HTTPRoute(.patch, "/api/v1/queues/{queue.name}", body: "queue")],
      since: 0, requestRules: MessageRules(251), responseRules: MessageRules(245))
    /// Pauses a queue. It still accepts executions, but none of them starts. Running attempts continue.
    public static let pauseQueue = Method(
      path: "/carillon.v1.QueueService/PauseQueue", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PauseQueueRequest", response: "carillon.v1.Queue", routes: [HTTPRoute(.post, "/api/v1/queues/{queue}:pause", body: "*")],
      since: 0, requestRules: MessageRules(252), responseRules: MessageRules(245))
    /// Resumes a paused queue.
    public static let resumeQueue = Method(
      path: "/carillon.v1.QueueService/ResumeQueue", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ResumeQueueRequest", response: "carillon.v1.Queue", routes: [HTTPRoute(.post, "/api/v1/queues/{queue}:resume", body: "*")],
      since: 0, requestRules: MessageRules(253), responseRules: MessageRules(245))
    /// Starts an operation that cancels the executions that wait in a queue. It spares flows that have
    /// begun, and their parts.
    public static let purgeQueue = Method(
      path: "/carillon.v1.QueueService/PurgeQueue", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PurgeQueueRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/queues/{queue}:purge", body: "*")],
      since: 0, requestRules: MessageRules(254), responseRules: MessageRules(91))
    /// Starts an operation that changes the priority of the executions that wait in a queue.
    public static let reprioritizeQueue = Method(
      path: "/carillon.v1.QueueService/ReprioritizeQueue", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReprioritizeQueueRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/queues/{queue}:reprioritize", body: "*")],
      since: 0, requestRules: MessageRules(255), responseRules: MessageRules(91))
    /// Creates a pool.
    public static let createPool = Method(
      path: "/carillon.v1.QueueService/CreatePool", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreatePoolRequest", response: "carillon.v1.Pool", routes: [HTTPRoute(.post, "/api/v1/pools", body: "pool")],
      since: 0, requestRules: MessageRules(257), responseRules: MessageRules(256))
    /// Returns a pool.
    public static let getPool = Method(
      path: "/carillon.v1.QueueService/GetPool", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetPoolRequest", response: "carillon.v1.Pool", routes: [HTTPRoute(.get, "/api/v1/pools/{pool}", body: "")],
      since: nil, requestRules: MessageRules(258), responseRules: MessageRules(256))
    /// Lists pools.
    public static let listPools = Method(
      path: "/carillon.v1.QueueService/ListPools", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListPoolsRequest", response: "carillon.v1.ListPoolsResponse", routes: [HTTPRoute(.get, "/api/v1/pools", body: "")],
      since: nil, requestRules: MessageRules(259), responseRules: MessageRules(260))
    /// Updates a pool. A pool cannot shrink below the size of a claim on it.
    public static let updatePool = Method(
      path: "/carillon.v1.QueueService/UpdatePool", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdatePoolRequest", response: "carillon.v1.Pool", routes: [HTTPRoute(.put, "/api/v1/pools/{pool.name}", body: "pool"), HTTPRoute(.patch, "/api/v1/pools/{pool.name}", body: "pool")],
      since: 0, requestRules: MessageRules(261), responseRules: MessageRules(256))
    /// Deletes a pool. The call fails while a job or a live execution claims the pool.
    public static let deletePool = Method(
      path: "/carillon.v1.QueueService/DeletePool", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeletePoolRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/pools/{pool}", body: "")],
      since: 0, requestRules: MessageRules(262), responseRules: MessageRules(0))
    /// Lists the holds that handlers have set and that are still in effect.
    public static let listHolds = Method(
      path: "/carillon.v1.QueueService/ListHolds", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListHoldsRequest", response: "carillon.v1.ListHoldsResponse", routes: [HTTPRoute(.get, "/api/v1/holds", body: "")],
      since: nil, requestRules: MessageRules(264), responseRules: MessageRules(265))
    /// Ends a hold early.
    public static let releaseHold = Method(
      path: "/carillon.v1.QueueService/ReleaseHold", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReleaseHoldRequest", response: "carillon.v1.HoldRecord", routes: [HTTPRoute(.post, "/api/v1/holds/{hold}:release", body: "*")],
      since: 0, requestRules: MessageRules(266), responseRules: MessageRules(263))
    /// Starts a freeze. Nothing in its scope starts until it ends, but running attempts continue.
    public static let freeze = Method(
      path: "/carillon.v1.QueueService/Freeze", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.FreezeRequest", response: "carillon.v1.FreezeRecord", routes: [HTTPRoute(.post, "/api/v1/freezes", body: "*")],
      since: 0, requestRules: MessageRules(267), responseRules: MessageRules(268))
    /// Ends a freeze, and optionally starts the scheduled runs that it skipped.
    public static let unfreeze = Method(
      path: "/carillon.v1.QueueService/Unfreeze", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UnfreezeRequest", response: "carillon.v1.FreezeRecord", routes: [HTTPRoute(.post, "/api/v1/freezes/{freeze}:unfreeze", body: "*")],
      since: 0, requestRules: MessageRules(269), responseRules: MessageRules(268))
    /// Lists the freezes that are in effect, and optionally those that have ended.
    public static let listFreezes = Method(
      path: "/carillon.v1.QueueService/ListFreezes", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListFreezesRequest", response: "carillon.v1.ListFreezesResponse", routes: [HTTPRoute(.get, "/api/v1/freezes", body: "")],
      since: nil, requestRules: MessageRules(270), responseRules: MessageRules(271))

    public static let all: [Method] = [getQueue, listQueues, updateQueue, pauseQueue, resumeQueue, purgeQueue, reprioritizeQueue, createPool, getPool, listPools, updatePool, deletePool, listHolds, releaseHold, freeze, unfreeze, listFreezes]
  }

  /// `carillon.v1.ClusterService`
  public enum ClusterService {
    public static let name = "carillon.v1.ClusterService"

    /// Returns the status of the cluster and its members.
    public static let getStatus = Method(
      path: "/carillon.v1.ClusterService/GetStatus", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetStatusRequest", response: "carillon.v1.ClusterStatus", routes: [HTTPRoute(.get, "/api/v1/cluster", body: "")],
      since: nil, requestRules: MessageRules(274), responseRules: MessageRules(276))
    /// Lists the cluster's members.
    public static let listMembers = Method(
      path: "/carillon.v1.ClusterService/ListMembers", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListMembersRequest", response: "carillon.v1.ListMembersResponse", routes: [HTTPRoute(.get, "/api/v1/members", body: "")],
      since: nil, requestRules: MessageRules(277), responseRules: MessageRules(278))
    /// Returns the addresses at which clients can reach the cluster, and can wait until they change. The
    /// receiving node responds from its own knowledge, even without a leader. Quotas do not apply.
    public static let getEndpoints = Method(
      path: "/carillon.v1.ClusterService/GetEndpoints", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetEndpointsRequest", response: "carillon.v1.Endpoints", routes: [HTTPRoute(.get, "/api/v1/endpoints", body: "")],
      since: nil, requestRules: MessageRules(279), responseRules: MessageRules(280))
    /// Announces a new node. Its name and address are reserved, and the node is admitted when it asks to
    /// join.
    public static let addMember = Method(
      path: "/carillon.v1.ClusterService/AddMember", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AddMemberRequest", response: "carillon.v1.ClusterMember", routes: [HTTPRoute(.post, "/api/v1/members", body: "*")],
      since: nil, requestRules: MessageRules(281), responseRules: MessageRules(272))
    /// Promotes a learner to a voter.
    public static let promoteMember = Method(
      path: "/carillon.v1.ClusterService/PromoteMember", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PromoteMemberRequest", response: "carillon.v1.ClusterMember", routes: [HTTPRoute(.post, "/api/v1/members/{member}:promote", body: "*")],
      since: nil, requestRules: MessageRules(282), responseRules: MessageRules(272))
    /// Records a member's new address. The member must already be running there: the leader connects to the
    /// address, and fails with FAILED_PRECONDITION unless that member responds and advertises it.
    public static let moveMember = Method(
      path: "/carillon.v1.ClusterService/MoveMember", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.MoveMemberRequest", response: "carillon.v1.ClusterMember", routes: [HTTPRoute(.post, "/api/v1/members/{member}:move", body: "*")],
      since: nil, requestRules: MessageRules(283), responseRules: MessageRules(272))
    /// Removes a member from the cluster.
    public static let removeMember = Method(
      path: "/carillon.v1.ClusterService/RemoveMember", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RemoveMemberRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/members/{member}", body: "")],
      since: nil, requestRules: MessageRules(284), responseRules: MessageRules(0))
    /// Replaces a voter with a new node. The new node joins as a learner, and then takes the voter's place
    /// in one joint configuration change. The call returns as soon as the replacement has started. Repeat
    /// the call to see its progress.
    public static let replaceMember = Method(
      path: "/carillon.v1.ClusterService/ReplaceMember", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReplaceMemberRequest", response: "carillon.v1.ReplaceMemberResponse", routes: [HTTPRoute(.post, "/api/v1/members/{member}:replace", body: "*")],
      since: nil, requestRules: MessageRules(285), responseRules: MessageRules(286))
    /// Makes another voter the leader.
    public static let transferLeadership = Method(
      path: "/carillon.v1.ClusterService/TransferLeadership", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.TransferLeadershipRequest", response: "carillon.v1.TransferLeadershipResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:transferLeadership", body: "*")],
      since: nil, requestRules: MessageRules(287), responseRules: MessageRules(288))
    /// Checks that all members have the same state at one log index.
    public static let checkConsistency = Method(
      path: "/carillon.v1.ClusterService/CheckConsistency", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CheckConsistencyRequest", response: "carillon.v1.CheckConsistencyResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:checkConsistency", body: "*")],
      since: nil, requestRules: MessageRules(289), responseRules: MessageRules(290))
    /// Releases a cluster that is held after a restore, so that work starts again.
    public static let release = Method(
      path: "/carillon.v1.ClusterService/Release", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReleaseRequest", response: "carillon.v1.ReleaseResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:release", body: "*")],
      since: 0, requestRules: MessageRules(294), responseRules: MessageRules(295))
    /// Confirms that the nodes' system clocks are correct, so that the cluster follows them at once. If the
    /// cluster's time is ahead of the clocks, it is set back, together with its timers. The call fails with
    /// FAILED_PRECONDITION if the leader's clock differs from the median of the voters' clocks.
    public static let confirmTime = Method(
      path: "/carillon.v1.ClusterService/ConfirmTime", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ConfirmTimeRequest", response: "carillon.v1.ConfirmTimeResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:confirmTime", body: "*")],
      since: 0, requestRules: MessageRules(292), responseRules: MessageRules(293))
    /// Replaces the time zone data that the cluster uses to compute scheduled times.
    public static let updateZones = Method(
      path: "/carillon.v1.ClusterService/UpdateZones", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateZonesRequest", response: "carillon.v1.UpdateZonesResponse", routes: [HTTPRoute(.put, "/api/v1/zones", body: "*")],
      since: 0, requestRules: MessageRules(297), responseRules: MessageRules(298))
    /// Returns information about the cluster's time zone data.
    public static let getZones = Method(
      path: "/carillon.v1.ClusterService/GetZones", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetZonesRequest", response: "carillon.v1.ZoneData", routes: [HTTPRoute(.get, "/api/v1/zones", body: "")],
      since: nil, requestRules: MessageRules(300), responseRules: MessageRules(301))

    public static let all: [Method] = [getStatus, listMembers, getEndpoints, addMember, promoteMember, moveMember, removeMember, replaceMember, transferLeadership, checkConsistency, release, confirmTime, updateZones, getZones]
  }

  /// `carillon.v1.EventService`
  public enum EventService {
    public static let name = "carillon.v1.EventService"

    /// Publishes 1 to 1,000 events. Either all of them are accepted, or none.
    public static let publishEvents = Method(
      path: "/carillon.v1.EventService/PublishEvents", role: .publisher,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PublishEventsRequest", response: "carillon.v1.PublishEventsResponse", routes: [HTTPRoute(.post, "/api/v1/events", body: "*")],
      since: 0, requestRules: MessageRules(303), responseRules: MessageRules(304))
    /// Returns an event.
    public static let getEvent = Method(
      path: "/carillon.v1.EventService/GetEvent", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetEventRequest", response: "carillon.v1.Event", routes: [HTTPRoute(.get, "/api/v1/events/-/{event}", body: "")],
      since: nil, requestRules: MessageRules(306), responseRules: MessageRules(302))
    /// Lists stored events.
    public static let listEvents = Method(
      path: "/carillon.v1.EventService/ListEvents", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListEventsRequest", response: "carillon.v1.ListEventsResponse", routes: [HTTPRoute(.get, "/api/v1/events", body: ""), HTTPRoute(.get, "/api/v1/events/{name}", body: "")],
      since: nil, requestRules: MessageRules(309), responseRules: MessageRules(310))
    /// Deletes a delayed event that has not been published yet.
    public static let cancelEvent = Method(
      path: "/carillon.v1.EventService/CancelEvent", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CancelEventRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/events/-/{event}:cancel", body: "*")],
      since: 0, requestRules: MessageRules(307), responseRules: MessageRules(0))
    /// Streams the stored events from an offset or a time, and then new events, with none missing in
    /// between. Without a starting point, it streams only new events.
    public static let subscribe = Method(
      path: "/carillon.v1.EventService/Subscribe", role: .viewer,
      isClientStreaming: false, isServerStreaming: true,
      request: "carillon.v1.SubscribeRequest", response: "carillon.v1.SubscribeResponse", routes: [HTTPRoute(.get, "/api/v1/events:subscribe", body: "")],
      since: nil, requestRules: MessageRules(311), responseRules: MessageRules(312))
    /// Returns the chain of causes and effects that an event or an execution belongs to.
    public static let traceEvent = Method(
      path: "/carillon.v1.EventService/TraceEvent", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.TraceEventRequest", response: "carillon.v1.TraceEventResponse", routes: [HTTPRoute(.get, "/api/v1/events/-/{id}:trace", body: "")],
      since: nil, requestRules: MessageRules(315), responseRules: MessageRules(316))
    /// Starts an operation that delivers stored events again to one consumer or job. No other reader
    /// receives them again.
    public static let replayEvents = Method(
      path: "/carillon.v1.EventService/ReplayEvents", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReplayEventsRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/events:replay", body: "*")],
      since: 0, requestRules: MessageRules(320), responseRules: MessageRules(91))
    /// Creates an event type.
    public static let createEventType = Method(
      path: "/carillon.v1.EventService/CreateEventType", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateEventTypeRequest", response: "carillon.v1.EventType", routes: [HTTPRoute(.post, "/api/v1/eventTypes", body: "event_type")],
      since: 0, requestRules: MessageRules(322), responseRules: MessageRules(321))
    /// Returns an event type.
    public static let getEventType = Method(
      path: "/carillon.v1.EventService/GetEventType", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetEventTypeRequest", response: "carillon.v1.EventType", routes: [HTTPRoute(.get, "/api/v1/eventTypes/{event_type}", body: "")],
      since: nil, requestRules: MessageRules(323), responseRules: MessageRules(321))
    /// Lists event types, including those of Carillon's system events.
    public static let listEventTypes = Method(
      path: "/carillon.v1.EventService/ListEventTypes", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListEventTypesRequest", response: "carillon.v1.ListEventTypesResponse", routes: [HTTPRoute(.get, "/api/v1/eventTypes", body: "")],
      since: nil, requestRules: MessageRules(324), responseRules: MessageRules(325))
    /// Updates an event type.
    public static let updateEventType = Method(
      path: "/carillon.v1.EventService/UpdateEventType", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateEventTypeRequest", response: "carillon.v1.EventType", routes: [HTTPRoute(.put, "/api/v1/eventTypes/{event_type.name}", body: "event_type")],
      since: 0, requestRules: MessageRules(326), responseRules: MessageRules(321))
    /// Deletes an event type. The call fails while a module declares the type.
    public static let deleteEventType = Method(
      path: "/carillon.v1.EventService/DeleteEventType", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteEventTypeRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/eventTypes/{event_type}", body: "")],
      since: 0, requestRules: MessageRules(327), responseRules: MessageRules(0))

    public static let all: [Method] = [publishEvents, getEvent, listEvents, cancelEvent, subscribe, traceEvent, replayEvents, createEventType, getEventType, listEventTypes, updateEventType, deleteEventType]
  }

  /// `carillon.v1.ConsumerService`
  public enum ConsumerService {
    public static let name = "carillon.v1.ConsumerService"

    /// Creates a consumer.
    public static let createConsumer = Method(
      path: "/carillon.v1.ConsumerService/CreateConsumer", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateConsumerRequest", response: "carillon.v1.Consumer", routes: [HTTPRoute(.post, "/api/v1/consumers", body: "consumer")],
      since: 0, requestRules: MessageRules(329), responseRules: MessageRules(328))
    /// Returns a consumer.
    public static let getConsumer = Method(
      path: "/carillon.v1.ConsumerService/GetConsumer", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetConsumerRequest", response: "carillon.v1.Consumer", routes: [HTTPRoute(.get, "/api/v1/consumers/{consumer}", body: "")],
      since: nil, requestRules: MessageRules(330), responseRules: MessageRules(328))
    /// Lists consumers.
    public static let listConsumers = Method(
      path: "/carillon.v1.ConsumerService/ListConsumers", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListConsumersRequest", response: "carillon.v1.ListConsumersResponse", routes: [HTTPRoute(.get, "/api/v1/consumers", body: "")],
      since: nil, requestRules: MessageRules(331), responseRules: MessageRules(332))
    /// Updates a consumer. Use SeekConsumer to change its position.
    public static let updateConsumer = Method(
      path: "/carillon.v1.ConsumerService/UpdateConsumer", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateConsumerRequest", response: "carillon.v1.Consumer", routes: [HTTPRoute(.put, "/api/v1/consumers/{consumer.name}", body: "consumer")],
      since: 0, requestRules: MessageRules(333), responseRules: MessageRules(328))
    /// Deletes a consumer.
    public static let deleteConsumer = Method(
      path: "/carillon.v1.ConsumerService/DeleteConsumer", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteConsumerRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/consumers/{consumer}", body: "")],
      since: 0, requestRules: MessageRules(334), responseRules: MessageRules(0))
    /// Pauses the deliveries of a consumer.
    public static let pauseConsumer = Method(
      path: "/carillon.v1.ConsumerService/PauseConsumer", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PauseConsumerRequest", response: "carillon.v1.Consumer", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:pause", body: "*")],
      since: 0, requestRules: MessageRules(335), responseRules: MessageRules(328))
    /// Resumes the deliveries of a paused consumer.
    public static let resumeConsumer = Method(
      path: "/carillon.v1.ConsumerService/ResumeConsumer", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ResumeConsumerRequest", response: "carillon.v1.Consumer", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:resume", body: "*")],
      since: 0, requestRules: MessageRules(336), responseRules: MessageRules(328))
    /// Moves a consumer to an offset or a time. Its pending events are dropped, and its dead letters are
    /// kept.
    public static let seekConsumer = Method(
      path: "/carillon.v1.ConsumerService/SeekConsumer", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SeekConsumerRequest", response: "carillon.v1.Consumer", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:seek", body: "*")],
      since: 0, requestRules: MessageRules(337), responseRules: MessageRules(328))
    /// Returns deliveries as soon as there are any, or an empty response after `wait`.
    public static let fetch = Method(
      path: "/carillon.v1.ConsumerService/Fetch", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.FetchRequest", response: "carillon.v1.FetchResponse", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:fetch", body: "*")],
      since: nil, requestRules: MessageRules(339), responseRules: MessageRules(340))
    /// Receives and acknowledges deliveries over one bidirectional stream. The first request must be
    /// `open`, and each delivery uses one credit.
    public static let consume = Method(
      path: "/carillon.v1.ConsumerService/Consume", role: .operator,
      isClientStreaming: true, isServerStreaming: true,
      request: "carillon.v1.ConsumeRequest", response: "carillon.v1.ConsumeResponse", routes: [HTTPRoute(.post, "/api/v1/consumers:consume", body: "*")],
      since: nil, requestRules: MessageRules(342), responseRules: MessageRules(347))
    /// Confirms that events have been processed, so that they are not delivered again.
    public static let acknowledge = Method(
      path: "/carillon.v1.ConsumerService/Acknowledge", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AcknowledgeRequest", response: "carillon.v1.AcknowledgeResponse", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:acknowledge", body: "*")],
      since: 0, requestRules: MessageRules(349), responseRules: MessageRules(350))
    /// Reports that events could not be processed. They are delivered again later, or become dead letters.
    public static let reject = Method(
      path: "/carillon.v1.ConsumerService/Reject", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RejectRequest", response: "carillon.v1.RejectResponse", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:reject", body: "*")],
      since: 0, requestRules: MessageRules(351), responseRules: MessageRules(352))
    /// Hands back deliveries that the client has not begun to process. They do not count towards
    /// `max_deliveries`, and their events can be delivered again at once.
    public static let releaseDeliveries = Method(
      path: "/carillon.v1.ConsumerService/ReleaseDeliveries", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ReleaseDeliveriesRequest", response: "carillon.v1.ReleaseDeliveriesResponse", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:release", body: "*")],
      since: 0, requestRules: MessageRules(353), responseRules: MessageRules(354))
    /// Postpones the deadlines of deliveries that the client is still processing.
    public static let extendDeliveries = Method(
      path: "/carillon.v1.ConsumerService/ExtendDeliveries", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ExtendDeliveriesRequest", response: "carillon.v1.ExtendDeliveriesResponse", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}:extend", body: "*")],
      since: 0, requestRules: MessageRules(355), responseRules: MessageRules(356))
    /// Lists a consumer's dead letters.
    public static let listDeadLetters = Method(
      path: "/carillon.v1.ConsumerService/ListDeadLetters", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListDeadLettersRequest", response: "carillon.v1.ListDeadLettersResponse", routes: [HTTPRoute(.get, "/api/v1/consumers/{consumer}/deadLetters", body: "")],
      since: nil, requestRules: MessageRules(358), responseRules: MessageRules(359))
    /// Starts an operation that delivers a consumer's dead letters again.
    public static let requeueDeadLetters = Method(
      path: "/carillon.v1.ConsumerService/RequeueDeadLetters", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RequeueDeadLettersRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}/deadLetters:requeue", body: "*")],
      since: 0, requestRules: MessageRules(360), responseRules: MessageRules(91))
    /// Starts an operation that discards a consumer's dead letters.
    public static let discardDeadLetters = Method(
      path: "/carillon.v1.ConsumerService/DiscardDeadLetters", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DiscardDeadLettersRequest", response: "carillon.v1.Operation", routes: [HTTPRoute(.post, "/api/v1/consumers/{consumer}/deadLetters:discard", body: "*")],
      since: 0, requestRules: MessageRules(361), responseRules: MessageRules(91))

    public static let all: [Method] = [createConsumer, getConsumer, listConsumers, updateConsumer, deleteConsumer, pauseConsumer, resumeConsumer, seekConsumer, fetch, consume, acknowledge, reject, releaseDeliveries, extendDeliveries, listDeadLetters, requeueDeadLetters, discardDeadLetters]
  }

  /// `carillon.v1.HostService`
  public enum HostService {
    public static let name = "carillon.v1.HostService"

    /// Lists the hosts that have a worker and those that are away, ordered by name.
    public static let listHosts = Method(
      path: "/carillon.v1.HostService/ListHosts", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListHostsRequest", response: "carillon.v1.ListHostsResponse", routes: [HTTPRoute(.get, "/api/v1/hosts", body: "")],
      since: nil, requestRules: MessageRules(371), responseRules: MessageRules(372))
    /// Returns a host.
    public static let getHost = Method(
      path: "/carillon.v1.HostService/GetHost", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetHostRequest", response: "carillon.v1.Host", routes: [HTTPRoute(.get, "/api/v1/hosts/{host}", body: "")],
      since: nil, requestRules: MessageRules(373), responseRules: MessageRules(362))
    /// Puts a host into maintenance, in which it gets no new work, even after a restart. For a host that is
    /// already in maintenance, it changes only the fields that the request sets.
    public static let drainHost = Method(
      path: "/carillon.v1.HostService/DrainHost", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DrainHostRequest", response: "carillon.v1.Pause", routes: [HTTPRoute(.post, "/api/v1/hosts/{host}:drain", body: "*")],
      since: 0, requestRules: MessageRules(374), responseRules: MessageRules(100))
    /// Ends a host's maintenance, if it has one.
    public static let resumeHost = Method(
      path: "/carillon.v1.HostService/ResumeHost", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ResumeHostRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/hosts/{host}:resume", body: "*")],
      since: 0, requestRules: MessageRules(375), responseRules: MessageRules(0))
    /// Returns what a maintenance of the host would disturb, and when it would disturb nothing. It considers
    /// only the jobs that the caller may see.
    public static let previewDrain = Method(
      path: "/carillon.v1.HostService/PreviewDrain", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.PreviewDrainRequest", response: "carillon.v1.PreviewDrainResponse", routes: [HTTPRoute(.get, "/api/v1/hosts/{host}:previewDrain", body: "")],
      since: nil, requestRules: MessageRules(376), responseRules: MessageRules(377))
    /// Adds a host that workers reach through a launcher, or replaces its labels and connection. The
    /// cluster then tests the connection: call GetHost until `connection_test.execution` is empty.
    public static let addHost = Method(
      path: "/carillon.v1.HostService/AddHost", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AddHostRequest", response: "carillon.v1.AddHostResponse", routes: [HTTPRoute(.post, "/api/v1/hosts", body: "*")],
      since: 0, requestRules: MessageRules(369), responseRules: MessageRules(370))
    /// Gives a host to teams, shares it with all teams, or takes it away from them. The host need not have
    /// joined yet. Attempts that are running there continue.
    public static let assignHost = Method(
      path: "/carillon.v1.HostService/AssignHost", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AssignHostRequest", response: "carillon.v1.AssignHostResponse", routes: [HTTPRoute(.post, "/api/v1/hosts/{host}:assign", body: "*")],
      since: 0, requestRules: MessageRules(365), responseRules: MessageRules(366))
    /// Removes a host that has no worker from the list, and from future runs on multiple hosts. The host
    /// is listed again if it returns. Removing a host that was added with AddHost requires the admin role.
    public static let forgetHost = Method(
      path: "/carillon.v1.HostService/ForgetHost", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ForgetHostRequest", response: "carillon.v1.ForgetHostResponse", routes: [HTTPRoute(.delete, "/api/v1/hosts/{host}", body: "")],
      since: 0, requestRules: MessageRules(378), responseRules: MessageRules(379))

    public static let all: [Method] = [listHosts, getHost, drainHost, resumeHost, previewDrain, addHost, assignHost, forgetHost]
  }

  /// `carillon.v1.JobService`
  public enum JobService {
    public static let name = "carillon.v1.JobService"

    /// Creates a job.
    public static let createJob = Method(
      path: "/carillon.v1.JobService/CreateJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.post, "/api/v1/jobs", body: "job")],
      since: 0, requestRules: MessageRules(389), responseRules: MessageRules(380))
    /// Returns a job.
    public static let getJob = Method(
      path: "/carillon.v1.JobService/GetJob", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.get, "/api/v1/jobs/{job}", body: "")],
      since: nil, requestRules: MessageRules(390), responseRules: MessageRules(380))
    /// Lists jobs.
    public static let listJobs = Method(
      path: "/carillon.v1.JobService/ListJobs", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListJobsRequest", response: "carillon.v1.ListJobsResponse", routes: [HTTPRoute(.get, "/api/v1/jobs", body: "")],
      since: nil, requestRules: MessageRules(391), responseRules: MessageRules(392))
    /// Returns the health and recent runs of jobs, sorted and counted for an overview.
    public static let summarizeJobs = Method(
      path: "/carillon.v1.JobService/SummarizeJobs", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SummarizeJobsRequest", response: "carillon.v1.SummarizeJobsResponse", routes: [HTTPRoute(.get, "/api/v1/jobs:summarize", body: "")],
      since: nil, requestRules: MessageRules(393), responseRules: MessageRules(394))
    /// Returns daily totals of outcomes and durations. They remain available after retention has deleted
    /// the executions.
    public static let listJobDays = Method(
      path: "/carillon.v1.JobService/ListJobDays", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListJobDaysRequest", response: "carillon.v1.ListJobDaysResponse", routes: [HTTPRoute(.get, "/api/v1/jobs:days", body: "")],
      since: nil, requestRules: MessageRules(397), responseRules: MessageRules(398))
    /// Updates a job. To change its name, use RenameJob.
    public static let updateJob = Method(
      path: "/carillon.v1.JobService/UpdateJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.put, "/api/v1/jobs/{job.name}", body: "job"), HTTPRoute(.patch, "/api/v1/jobs/{job.name}", body: "job")],
      since: 0, requestRules: MessageRules(400), responseRules: MessageRules(380))
    /// Renames a job. The job keeps its ID, schedules, versions and executions, and the steps that run it
    /// are changed to the new name. The old name becomes free. The call fails with FAILED_PRECONDITION if
    /// something that cannot follow the change depends on either name.
    public static let renameJob = Method(
      path: "/carillon.v1.JobService/RenameJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RenameJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.post, "/api/v1/jobs/{job}:rename", body: "*")],
      since: 0, requestRules: MessageRules(401), responseRules: MessageRules(380))
    /// Deletes a job and its schedules. Its finished executions remain until retention deletes them.
    /// The operators of the job's team may call it too, unless the job has an approval rule.
    public static let deleteJob = Method(
      path: "/carillon.v1.JobService/DeleteJob", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteJobRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/jobs/{job}", body: "")],
      since: 0, requestRules: MessageRules(402), responseRules: MessageRules(0))
    /// Enables a job, so that its executions can start.
    public static let enableJob = Method(
      path: "/carillon.v1.JobService/EnableJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.EnableJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.put, "/api/v1/jobs/{job}/enable", body: "*")],
      since: 0, requestRules: MessageRules(403), responseRules: MessageRules(380))
    /// Disables a job. Its scheduled runs are skipped, its waiting executions keep waiting, and its
    /// running attempts continue.
    public static let disableJob = Method(
      path: "/carillon.v1.JobService/DisableJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DisableJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.put, "/api/v1/jobs/{job}/disable", body: "*")],
      since: 0, requestRules: MessageRules(404), responseRules: MessageRules(380))
    /// Runs a job now, and optionally waits for the result.
    public static let executeJob = Method(
      path: "/carillon.v1.JobService/ExecuteJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ExecuteJobRequest", response: "carillon.v1.Execution", routes: [HTTPRoute(.post, "/api/v1/jobs/{job}/execute", body: "*")],
      since: 0, requestRules: MessageRules(405), responseRules: MessageRules(135))
    /// Creates, updates and deletes several jobs atomically. With `validate_only`, it returns the
    /// differences without applying them.
    public static let applyJobs = Method(
      path: "/carillon.v1.JobService/ApplyJobs", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ApplyJobsRequest", response: "carillon.v1.ApplyJobsResponse", routes: [HTTPRoute(.post, "/api/v1/jobs:apply", body: "*")],
      since: 0, requestRules: MessageRules(406), responseRules: MessageRules(407))
    /// Lists the retained versions of a job, newest first, with who changed what.
    public static let listJobVersions = Method(
      path: "/carillon.v1.JobService/ListJobVersions", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListJobVersionsRequest", response: "carillon.v1.ListJobVersionsResponse", routes: [HTTPRoute(.get, "/api/v1/jobs/{job}/versions", body: "")],
      since: nil, requestRules: MessageRules(383), responseRules: MessageRules(384))
    /// Returns one retained version of a job, with its definition.
    public static let getJobVersion = Method(
      path: "/carillon.v1.JobService/GetJobVersion", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetJobVersionRequest", response: "carillon.v1.JobRevision", routes: [HTTPRoute(.get, "/api/v1/jobs/{job}/versions/{version}", body: "")],
      since: nil, requestRules: MessageRules(385), responseRules: MessageRules(382))
    /// Restores the definition and the schedules of an earlier version, as a new version of the job.
    public static let rollbackJob = Method(
      path: "/carillon.v1.JobService/RollbackJob", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RollbackJobRequest", response: "carillon.v1.Job", routes: [HTTPRoute(.post, "/api/v1/jobs/{job}:rollback", body: "*")],
      since: 0, requestRules: MessageRules(386), responseRules: MessageRules(380))

    public static let all: [Method] = [createJob, getJob, listJobs, summarizeJobs, listJobDays, updateJob, renameJob, deleteJob, enableJob, disableJob, executeJob, applyJobs, listJobVersions, getJobVersion, rollbackJob]
  }

  /// `carillon.v1.SettingsService`
  public enum SettingsService {
    public static let name = "carillon.v1.SettingsService"

    /// Returns the current settings.
    public static let getSettings = Method(
      path: "/carillon.v1.SettingsService/GetSettings", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetSettingsRequest", response: "carillon.v1.Settings", routes: [HTTPRoute(.get, "/api/v1/settings", body: "")],
      since: nil, requestRules: MessageRules(412), responseRules: MessageRules(409))
    /// Updates the settings.
    public static let updateSettings = Method(
      path: "/carillon.v1.SettingsService/UpdateSettings", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateSettingsRequest", response: "carillon.v1.Settings", routes: [HTTPRoute(.put, "/api/v1/settings", body: "settings")],
      since: 0, requestRules: MessageRules(413), responseRules: MessageRules(409))
    /// Lists the current settings and up to 100 earlier versions.
    public static let listSettingsHistory = Method(
      path: "/carillon.v1.SettingsService/ListSettingsHistory", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListSettingsHistoryRequest", response: "carillon.v1.ListSettingsHistoryResponse", routes: [HTTPRoute(.get, "/api/v1/settings/history", body: "")],
      since: nil, requestRules: MessageRules(414), responseRules: MessageRules(415))

    public static let all: [Method] = [getSettings, updateSettings, listSettingsHistory]
  }

  /// `carillon.v1.MaintenanceService`
  public enum MaintenanceService {
    public static let name = "carillon.v1.MaintenanceService"

    /// Streams a backup of the node's state, which includes every change that was acknowledged before the
    /// call. The backup file consists of the header's `archive`, the data of the chunks in order, and a
    /// trailer that docs/operate/backup-and-recovery.md describes.
    public static let saveSnapshot = Method(
      path: "/carillon.v1.MaintenanceService/SaveSnapshot", role: .backup,
      isClientStreaming: false, isServerStreaming: true,
      request: "carillon.v1.SaveSnapshotRequest", response: "carillon.v1.SaveSnapshotResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:saveSnapshot", body: "*")],
      since: nil, requestRules: MessageRules(416), responseRules: MessageRules(417))
    /// Makes the leader take a backup now, read it back, and store it at the cluster's destination. Without a
    /// destination, the leader stores it on its own disk.
    public static let createBackup = Method(
      path: "/carillon.v1.MaintenanceService/CreateBackup", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateBackupRequest", response: "carillon.v1.CreateBackupResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:createBackup", body: "*")],
      since: 13, requestRules: MessageRules(421), responseRules: MessageRules(422))
    /// Runs health checks on a node, and streams the findings.
    public static let diagnose = Method(
      path: "/carillon.v1.MaintenanceService/Diagnose", role: .admin,
      isClientStreaming: false, isServerStreaming: true,
      request: "carillon.v1.DiagnoseRequest", response: "carillon.v1.DiagnoseResponse", routes: [HTTPRoute(.get, "/api/v1/cluster:diagnose", body: "")],
      since: nil, requestRules: MessageRules(423), responseRules: MessageRules(424))
    /// Temporarily changes the log level of the node that responds.
    public static let setLogLevel = Method(
      path: "/carillon.v1.MaintenanceService/SetLogLevel", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.SetLogLevelRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.post, "/api/v1/cluster:setLogLevel", body: "*")],
      since: nil, requestRules: MessageRules(425), responseRules: MessageRules(0))
    /// Rewrites a node's stored state to free the space of deleted records. The compaction continues even
    /// if the call ends first.
    public static let compact = Method(
      path: "/carillon.v1.MaintenanceService/Compact", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CompactRequest", response: "carillon.v1.CompactResponse", routes: [HTTPRoute(.post, "/api/v1/cluster:compact", body: "*")],
      since: nil, requestRules: MessageRules(426), responseRules: MessageRules(427))

    public static let all: [Method] = [saveSnapshot, createBackup, diagnose, setLogLevel, compact]
  }

  /// `carillon.v1.ModuleService`
  public enum ModuleService {
    public static let name = "carillon.v1.ModuleService"

    /// Uploads a bundle in chunks. An interrupted upload can be resumed.
    public static let uploadBundle = Method(
      path: "/carillon.v1.ModuleService/UploadBundle", role: .operator,
      isClientStreaming: true, isServerStreaming: false,
      request: "carillon.v1.UploadBundleRequest", response: "carillon.v1.UploadBundleResponse", routes: [HTTPRoute(.put, "/api/v1/bundles/{hash}", body: "data")],
      since: 0, requestRules: MessageRules(429), responseRules: MessageRules(430))
    /// Returns the status of a bundle, including the offset from which an interrupted upload can resume.
    public static let getBundle = Method(
      path: "/carillon.v1.ModuleService/GetBundle", role: .anyone,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetBundleRequest", response: "carillon.v1.Bundle", routes: [HTTPRoute(.get, "/api/v1/bundles/{hash}", body: "")],
      since: nil, requestRules: MessageRules(431), responseRules: MessageRules(428))
    /// Downloads a bundle in chunks.
    public static let downloadBundle = Method(
      path: "/carillon.v1.ModuleService/DownloadBundle", role: .worker,
      isClientStreaming: false, isServerStreaming: true,
      request: "carillon.v1.DownloadBundleRequest", response: "carillon.v1.DownloadBundleResponse", routes: [HTTPRoute(.get, "/api/v1/bundles/{hash}:download", body: "")],
      since: nil, requestRules: MessageRules(432), responseRules: MessageRules(433))
    /// Creates or updates a module from a manifest and a bundle, together with its jobs, schedules and
    /// listeners.
    public static let applyModule = Method(
      path: "/carillon.v1.ModuleService/ApplyModule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ApplyModuleRequest", response: "carillon.v1.ApplyModuleResponse", routes: [HTTPRoute(.post, "/api/v1/modules:apply", body: "*")],
      since: 0, requestRules: MessageRules(440), responseRules: MessageRules(442))
    /// Returns a module.
    public static let getModule = Method(
      path: "/carillon.v1.ModuleService/GetModule", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetModuleRequest", response: "carillon.v1.Module", routes: [HTTPRoute(.get, "/api/v1/modules/{module}", body: "")],
      since: nil, requestRules: MessageRules(444), responseRules: MessageRules(434))
    /// Lists modules.
    public static let listModules = Method(
      path: "/carillon.v1.ModuleService/ListModules", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListModulesRequest", response: "carillon.v1.ListModulesResponse", routes: [HTTPRoute(.get, "/api/v1/modules", body: "")],
      since: nil, requestRules: MessageRules(445), responseRules: MessageRules(446))
    /// Enables a module, so that its jobs can run.
    public static let enableModule = Method(
      path: "/carillon.v1.ModuleService/EnableModule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.EnableModuleRequest", response: "carillon.v1.Module", routes: [HTTPRoute(.post, "/api/v1/modules/{module}:enable", body: "*")],
      since: 0, requestRules: MessageRules(447), responseRules: MessageRules(434))
    /// Disables a module. Running executions finish, and waiting ones stay until the module is enabled.
    public static let disableModule = Method(
      path: "/carillon.v1.ModuleService/DisableModule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DisableModuleRequest", response: "carillon.v1.Module", routes: [HTTPRoute(.post, "/api/v1/modules/{module}:disable", body: "*")],
      since: 0, requestRules: MessageRules(448), responseRules: MessageRules(434))
    /// Applies the manifest and the bundle of an earlier version again.
    public static let rollbackModule = Method(
      path: "/carillon.v1.ModuleService/RollbackModule", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RollbackModuleRequest", response: "carillon.v1.Module", routes: [HTTPRoute(.post, "/api/v1/modules/{module}:rollback", body: "*")],
      since: 0, requestRules: MessageRules(449), responseRules: MessageRules(434))
    /// Deletes a disabled module and its jobs. Waiting executions are cancelled, and running ones finish.
    /// The operators of the module's team may call it too, unless one of its jobs has an approval rule.
    public static let deleteModule = Method(
      path: "/carillon.v1.ModuleService/DeleteModule", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteModuleRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/modules/{module}", body: "")],
      since: 0, requestRules: MessageRules(450), responseRules: MessageRules(0))
    /// Publishes the event of one of a module's routes, with the request body as its payload.
    public static let callHook = Method(
      path: "/carillon.v1.ModuleService/CallHook", role: .publisher,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CallHookRequest", response: "carillon.v1.PublishEventsResponse", routes: [HTTPRoute(.post, "/api/v1/modules/{module}/hooks/{route}", body: "payload")],
      since: 0, requestRules: MessageRules(454), responseRules: MessageRules(304))
    /// Checks a manifest and lists its problems, without changing anything.
    public static let validateManifest = Method(
      path: "/carillon.v1.ModuleService/ValidateManifest", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ValidateManifestRequest", response: "carillon.v1.ValidateManifestResponse", routes: [HTTPRoute(.post, "/api/v1/modules:validate", body: "*")],
      since: nil, requestRules: MessageRules(451), responseRules: MessageRules(452))

    public static let all: [Method] = [uploadBundle, getBundle, downloadBundle, applyModule, getModule, listModules, enableModule, disableModule, rollbackModule, deleteModule, callHook, validateManifest]
  }

  /// `carillon.v1.NoticeService`
  public enum NoticeService {
    public static let name = "carillon.v1.NoticeService"

    /// Returns the notification settings.
    public static let getNoticeSettings = Method(
      path: "/carillon.v1.NoticeService/GetNoticeSettings", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetNoticeSettingsRequest", response: "carillon.v1.NoticeSettings", routes: [HTTPRoute(.get, "/api/v1/noticeSettings", body: "")],
      since: nil, requestRules: MessageRules(459), responseRules: MessageRules(455))
    /// Updates the notification settings. Undelivered notifications, including rejected ones, are retried
    /// immediately, even if nothing changes.
    public static let updateNoticeSettings = Method(
      path: "/carillon.v1.NoticeService/UpdateNoticeSettings", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateNoticeSettingsRequest", response: "carillon.v1.NoticeSettings", routes: [HTTPRoute(.put, "/api/v1/noticeSettings", body: "settings")],
      since: 0, requestRules: MessageRules(460), responseRules: MessageRules(455))
    /// Creates a notification channel.
    public static let createNoticeChannel = Method(
      path: "/carillon.v1.NoticeService/CreateNoticeChannel", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateNoticeChannelRequest", response: "carillon.v1.NoticeChannel", routes: [HTTPRoute(.post, "/api/v1/noticeChannels", body: "channel")],
      since: 0, requestRules: MessageRules(461), responseRules: MessageRules(456))
    /// Returns a notification channel.
    public static let getNoticeChannel = Method(
      path: "/carillon.v1.NoticeService/GetNoticeChannel", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetNoticeChannelRequest", response: "carillon.v1.NoticeChannel", routes: [HTTPRoute(.get, "/api/v1/noticeChannels/{channel}", body: "")],
      since: nil, requestRules: MessageRules(462), responseRules: MessageRules(456))
    /// Lists notification channels.
    public static let listNoticeChannels = Method(
      path: "/carillon.v1.NoticeService/ListNoticeChannels", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListNoticeChannelsRequest", response: "carillon.v1.ListNoticeChannelsResponse", routes: [HTTPRoute(.get, "/api/v1/noticeChannels", body: "")],
      since: nil, requestRules: MessageRules(463), responseRules: MessageRules(464))
    /// Updates a notification channel.
    public static let updateNoticeChannel = Method(
      path: "/carillon.v1.NoticeService/UpdateNoticeChannel", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateNoticeChannelRequest", response: "carillon.v1.NoticeChannel", routes: [HTTPRoute(.put, "/api/v1/noticeChannels/{channel.name}", body: "channel")],
      since: 0, requestRules: MessageRules(465), responseRules: MessageRules(456))
    /// Deletes a notification channel. Its undelivered notifications wait until a channel of that name is
    /// created or DiscardNotices is called. So do the later notifications of jobs that still name it.
    public static let deleteNoticeChannel = Method(
      path: "/carillon.v1.NoticeService/DeleteNoticeChannel", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteNoticeChannelRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/noticeChannels/{channel}", body: "")],
      since: 0, requestRules: MessageRules(466), responseRules: MessageRules(0))
    /// Lists all undelivered notifications and the last 2,000 others, newest first.
    public static let listNotices = Method(
      path: "/carillon.v1.NoticeService/ListNotices", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListNoticesRequest", response: "carillon.v1.ListNoticesResponse", routes: [HTTPRoute(.get, "/api/v1/notices", body: "")],
      since: nil, requestRules: MessageRules(467), responseRules: MessageRules(468))
    /// Discards the undelivered notifications of a recipient, such as a mistyped address.
    public static let discardNotices = Method(
      path: "/carillon.v1.NoticeService/DiscardNotices", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DiscardNoticesRequest", response: "carillon.v1.DiscardNoticesResponse", routes: [HTTPRoute(.post, "/api/v1/notices:discard", body: "*")],
      since: 0, requestRules: MessageRules(469), responseRules: MessageRules(470))
    /// Sends one test notification from the leader, and returns when the receiver has accepted it. If the
    /// delivery fails, the call fails with FAILED_PRECONDITION and the reason. Nothing is stored or
    /// retried.
    public static let testNotice = Method(
      path: "/carillon.v1.NoticeService/TestNotice", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.TestNoticeRequest", response: "carillon.v1.TestNoticeResponse", routes: [HTTPRoute(.post, "/api/v1/notices:test", body: "*")],
      since: nil, requestRules: MessageRules(471), responseRules: MessageRules(472))
    /// Lists the open incidents, newest first. A caller whose roles are limited to some jobs sees only
    /// the incidents that affect those jobs.
    public static let listIncidents = Method(
      path: "/carillon.v1.NoticeService/ListIncidents", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListIncidentsRequest", response: "carillon.v1.ListIncidentsResponse", routes: [HTTPRoute(.get, "/api/v1/incidents", body: "")],
      since: nil, requestRules: MessageRules(475), responseRules: MessageRules(476))
    /// Acknowledges an open incident, which stops its reminders until it gets worse. The end of the incident
    /// is still announced. The incident of a host or of the cluster requires the role everywhere.
    public static let acknowledgeIncident = Method(
      path: "/carillon.v1.NoticeService/AcknowledgeIncident", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.AcknowledgeIncidentRequest", response: "carillon.v1.Incident", routes: [HTTPRoute(.post, "/api/v1/incidents:acknowledge", body: "*")],
      since: 0, requestRules: MessageRules(477), responseRules: MessageRules(473))
    /// Suppresses the alerts about a job or a host until a given time, replacing any silence that it
    /// already has. Problems that remain when the silence ends are reported then. Silencing a host
    /// requires the role everywhere.
    public static let createSilence = Method(
      path: "/carillon.v1.NoticeService/CreateSilence", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateSilenceRequest", response: "carillon.v1.Silence", routes: [HTTPRoute(.post, "/api/v1/silences", body: "silence")],
      since: 0, requestRules: MessageRules(478), responseRules: MessageRules(474))
    /// Lists the silences that have not ended, newest first.
    public static let listSilences = Method(
      path: "/carillon.v1.NoticeService/ListSilences", role: .viewer,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListSilencesRequest", response: "carillon.v1.ListSilencesResponse", routes: [HTTPRoute(.get, "/api/v1/silences", body: "")],
      since: nil, requestRules: MessageRules(479), responseRules: MessageRules(480))
    /// Ends a silence early. Problems that remain are reported immediately.
    public static let deleteSilence = Method(
      path: "/carillon.v1.NoticeService/DeleteSilence", role: .operator,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteSilenceRequest", response: "google.protobuf.Empty", routes: [HTTPRoute(.delete, "/api/v1/silences/{silence}", body: "")],
      since: 0, requestRules: MessageRules(481), responseRules: MessageRules(0))

    public static let all: [Method] = [getNoticeSettings, updateNoticeSettings, createNoticeChannel, getNoticeChannel, listNoticeChannels, updateNoticeChannel, deleteNoticeChannel, listNotices, discardNotices, testNotice, listIncidents, acknowledgeIncident, createSilence, listSilences, deleteSilence]
  }

  /// `carillon.v1.SecretService`
  public enum SecretService {
    public static let name = "carillon.v1.SecretService"

    /// Creates a secret.
    public static let createSecret = Method(
      path: "/carillon.v1.SecretService/CreateSecret", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.CreateSecretRequest", response: "carillon.v1.Secret", routes: [HTTPRoute(.post, "/api/v1/secrets", body: "secret")],
      since: 0, requestRules: MessageRules(483), responseRules: MessageRules(482))
    /// Returns a secret, without its value.
    public static let getSecret = Method(
      path: "/carillon.v1.SecretService/GetSecret", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetSecretRequest", response: "carillon.v1.Secret", routes: [HTTPRoute(.get, "/api/v1/secrets/{secret=**}", body: "")],
      since: nil, requestRules: MessageRules(484), responseRules: MessageRules(482))
    /// Lists secrets, without their values.
    public static let listSecrets = Method(
      path: "/carillon.v1.SecretService/ListSecrets", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ListSecretsRequest", response: "carillon.v1.ListSecretsResponse", routes: [HTTPRoute(.get, "/api/v1/secrets", body: "")],
      since: nil, requestRules: MessageRules(485), responseRules: MessageRules(486))
    /// Updates a secret's value or its other fields.
    public static let updateSecret = Method(
      path: "/carillon.v1.SecretService/UpdateSecret", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.UpdateSecretRequest", response: "carillon.v1.Secret", routes: [HTTPRoute(.put, "/api/v1/secrets/{secret.name=**}", body: "secret"), HTTPRoute(.patch, "/api/v1/secrets/{secret.name=**}", body: "secret")],
      since: 0, requestRules: MessageRules(487), responseRules: MessageRules(482))
    /// Deletes a secret. The response warns if the secret is still in use.
    public static let deleteSecret = Method(
      path: "/carillon.v1.SecretService/DeleteSecret", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.DeleteSecretRequest", response: "carillon.v1.DeleteSecretResponse", routes: [HTTPRoute(.delete, "/api/v1/secrets/{secret=**}", body: "")],
      since: 0, requestRules: MessageRules(488), responseRules: MessageRules(489))
    /// Returns the encryption keys that the secrets need, and the keys that each node has in its key file.
    public static let getSecretKeys = Method(
      path: "/carillon.v1.SecretService/GetSecretKeys", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.GetSecretKeysRequest", response: "carillon.v1.SecretKeys", routes: [HTTPRoute(.get, "/api/v1/secretKeys", body: "")],
      since: nil, requestRules: MessageRules(490), responseRules: MessageRules(491))
    /// Re-encrypts all values with another key from the key file. If the call is interrupted, repeat it.
    public static let rotateSecretKey = Method(
      path: "/carillon.v1.SecretService/RotateSecretKey", role: .admin,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.RotateSecretKeyRequest", response: "carillon.v1.RotateSecretKeyResponse", routes: [HTTPRoute(.post, "/api/v1/secretKeys:rotate", body: "*")],
      since: 0, requestRules: MessageRules(494), responseRules: MessageRules(495))
    /// Returns the secret values for a lease that the caller holds. Every call is audited, so idempotency
    /// keys are ignored.
    public static let resolveSecrets = Method(
      path: "/carillon.v1.SecretService/ResolveSecrets", role: .worker,
      isClientStreaming: false, isServerStreaming: false,
      request: "carillon.v1.ResolveSecretsRequest", response: "carillon.v1.ResolveSecretsResponse", routes: [HTTPRoute(.post, "/api/v1/sessions/{session}:resolveSecrets", body: "*")],
      since: 0, requestRules: MessageRules(496), responseRules: MessageRules(497))

    public static let all: [Method] = [createSecret, getSecret, listSecrets, updateSecret, deleteSecret, getSecretKeys, rotateSecretKey, resolveSecrets]
  }

  /// `grpc.health.v1.Health`
  public enum Health {
    public static let name = "grpc.health.v1.Health"

    public static let check = Method(
      path: "/grpc.health.v1.Health/Check", role: .unspecified,
      isClientStreaming: false, isServerStreaming: false,
      request: "grpc.health.v1.HealthCheckRequest", response: "grpc.health.v1.HealthCheckResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))
    public static let watch = Method(
      path: "/grpc.health.v1.Health/Watch", role: .unspecified,
      isClientStreaming: false, isServerStreaming: true,
      request: "grpc.health.v1.HealthCheckRequest", response: "grpc.health.v1.HealthCheckResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))

    public static let all: [Method] = [check, watch]
  }

  /// `grpc.reflection.v1.ServerReflection`
  public enum ServerReflection {
    public static let name = "grpc.reflection.v1.ServerReflection"

    public static let serverReflectionInfo = Method(
      path: "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", role: .unspecified,
      isClientStreaming: true, isServerStreaming: true,
      request: "grpc.reflection.v1.ServerReflectionRequest", response: "grpc.reflection.v1.ServerReflectionResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))

    public static let all: [Method] = [serverReflectionInfo]
  }

  /// `grpc.reflection.v1alpha.ServerReflection`
  public enum ServerReflectionAlpha {
    public static let name = "grpc.reflection.v1alpha.ServerReflection"

    public static let serverReflectionInfo = Method(
      path: "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", role: .unspecified,
      isClientStreaming: true, isServerStreaming: true,
      request: "grpc.reflection.v1alpha.ServerReflectionRequest", response: "grpc.reflection.v1alpha.ServerReflectionResponse", routes: [],
      since: nil, requestRules: MessageRules(0), responseRules: MessageRules(0))

    public static let all: [Method] = [serverReflectionInfo]
  }

  public static let all: [Method] = {
    var all: [Method] = []
    all += PeerService.all
    all += AccessService.all
    all += OperationService.all
    all += ScheduleService.all
    all += ExecutionService.all
    all += WorkerService.all
    all += QueueService.all
    all += ClusterService.all
    all += EventService.all
    all += ConsumerService.all
    all += HostService.all
    all += JobService.all
    all += SettingsService.all
    all += MaintenanceService.all
    all += ModuleService.all
    all += NoticeService.all
    all += SecretService.all
    all += Health.all
    all += ServerReflection.all
    all += ServerReflectionAlpha.all
    return all
  }()
}
