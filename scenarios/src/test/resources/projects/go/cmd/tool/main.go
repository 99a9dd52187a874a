// A second command, which is no server.
package main

func main() {}
