import io.ticketing.lock.Locks;
import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import shop.Bank;

/** Wires the Spring recipe as Spring Boot does, but for one thread. {@code integrations/try} uses Spring Boot itself. */
public record SpringShop(Bank bank, TransactionTemplate transactions) {
    @EnableTransactionManagement
    static class Transactions {}

    /** The hook runs when a transaction has sent all its statements, and only its commit is missing. */
    static SpringShop open(Locks locks, Connection connection, Runnable beforeCommit) {
        DataSource source = new SingleConnectionDataSource(connection, true);
        PlatformTransactionManager manager = new DataSourceTransactionManager(source) {
            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                beforeCommit.run();
                super.doCommit(status);
            }
        };
        TransactionTemplate transactions = new TransactionTemplate(manager);
        var context = new AnnotationConfigApplicationContext();
        context.setClassLoader(Bank.class.getClassLoader());
        context.registerBean(PlatformTransactionManager.class, () -> manager);
        context.registerBean(Bank.class, () -> new Bank(locks, JdbcClient.create(source), transactions));
        context.register(Transactions.class);
        context.refresh();
        return new SpringShop(context.getBean(Bank.class), transactions);
    }
}
