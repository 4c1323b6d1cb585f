internal import ArgumentParser
internal import Messages
internal import Units

struct AccessPrintToken: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "print-token",
    abstract: "Print a token with your rights, for curl or a gRPC client.",
    discussion: """
      The token is a sign-in. It expires after twelve hours, and no later than your login.

      Examples:
        clusterctl access print-token
        clusterctl access print-token > token
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let new = NewToken()
    let made: Token = try await cluster.write(
      Methods.AccessService.signIn, SignInRequest(secretHash: new.hash))
    new.print(CreateTokenResponse(token: made), as: cluster.output, text: [new.token.secret])
  }
}
