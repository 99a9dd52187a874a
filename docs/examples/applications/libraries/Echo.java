import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.codec.string.StringDecoder;
import io.netty.handler.codec.string.StringEncoder;
import io.netty.handler.timeout.ReadTimeoutHandler;

import java.util.Locale;
import java.util.function.Supplier;

/// Netty: a server that echoes in upper case, and a client that is then left waiting.
class Echo {

    private static class Server extends SimpleChannelInboundHandler<String> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, String line) {
            context.writeAndFlush(line.toUpperCase(Locale.ROOT) + "\n");
        }
    }

    private static class Client extends SimpleChannelInboundHandler<String> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, String line) {
            System.out.println(line);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            System.out.println(thrown.getClass().getSimpleName());
            context.close();
        }
    }

    private static ChannelInitializer<Channel> lines(int seconds, Supplier<ChannelHandler> last) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline()
                        .addLast(new ReadTimeoutHandler(seconds))
                        .addLast(new LineBasedFrameDecoder(100))
                        .addLast(new StringDecoder(), new StringEncoder(), last.get());
            }
        };
    }

    public static void main(String[] arguments) throws Exception {
        var loops = new MultiThreadIoEventLoopGroup(NioIoHandler.newFactory());
        if (arguments.length == 0) {
            new ServerBootstrap()
                    .group(loops)
                    .channel(NioServerSocketChannel.class)
                    .childHandler(lines(60, Server::new))
                    .bind(7000)
                    .sync();
            return;
        }
        var channel =
                new Bootstrap()
                        .group(loops)
                        .channel(NioSocketChannel.class)
                        .handler(lines(3, Client::new))
                        .connect(arguments[0], 7000)
                        .sync()
                        .channel();
        channel.writeAndFlush("hello\n");
        channel.closeFuture().sync();
        loops.shutdownGracefully().sync();
    }
}
