package io.memberlist.twins.runner;

/** Where a program says what it has done, in place of the mails and rows of a real one. */
public interface Journal {

  /** Records work that the application must do once, on whichever instance. */
  void did(Object work);

  /** Records something that every instance must learn, such as an event. */
  void heard(Object news);
}
