/// What a guest's descriptors refer to: files, pipes, sockets and `epoll` instances. None of them
/// waits; a call that would block fails with `EAGAIN`.
package io.faultline.supervisor.file;
