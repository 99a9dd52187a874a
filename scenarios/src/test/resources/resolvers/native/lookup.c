/* Prints the addresses of each name, and the peer of a connection to localhost:5432. */
#include <arpa/inet.h>
#include <netdb.h>
#include <stdio.h>
#include <unistd.h>

int main(int argc, char **argv) {
  struct addrinfo hints = {.ai_socktype = SOCK_STREAM}, *found;
  for (int i = 1; i < argc; i++) {
    if (getaddrinfo(argv[i], NULL, &hints, &found)) return 1;
    for (; found; found = found->ai_next)
      printf("%s %s\n", argv[i], inet_ntoa(((struct sockaddr_in *)found->ai_addr)->sin_addr));
  }
  struct sockaddr_in peer = {AF_INET, htons(5432), {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof peer;
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  if (connect(fd, (struct sockaddr *)&peer, size) || getpeername(fd, (struct sockaddr *)&peer, &size)) return 2;
  printf("peer %s\n", inet_ntoa(peer.sin_addr));
  return close(fd);
}
