import ArgumentParser

/// The flag that the commands for pausing, disabling and freezing share.
struct PermanenceOption: ParsableArguments {
  @Flag(
    help: "Declare the stop permanent. Otherwise a stop without an end is reported after a week.")
  var permanent = false
}
